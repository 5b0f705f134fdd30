import type { HostRollout, ReleasePart, RolloutView, UpdatesView } from 'rest';

export type {
  HostRollout as Lane,
  Inventory,
  InventoryBundleRow as BundleRow,
  InventoryComponentRow as ComponentRow,
  ReleasePart as Part,
  ReleaseView as Release,
  RolloutView as Rollout,
  UpdatesFreeze as Freeze,
  UpdatesHostState as HostState,
  UpdatesPublisher as Publisher,
  UpdatesView as Updates,
} from 'rest';

/** How much of the agent restarts when a part is replaced. */
export type Grade = ReleasePart['grade'];
export type LaneState = HostRollout['state'];
export type RolloutState = RolloutView['state'];

/** Whether the host refused the release or rolled it back. */
export const hasFailed = ({ state }: HostRollout) => state === 'returned' || state === 'refused';

/** The number of hosts that have completed the rollout. */
export const hostsDone = (rollout: RolloutView) =>
  rollout.lanes.filter((lane) => lane.state === 'done').length;

/** The feature name that represents the whole agent in the desired state. */
export const AGENT = 'bowline-agent';

/** The features in the desired state, other than the agent itself. */
export const desiredFeatures = ({ wanted }: UpdatesView) =>
  Object.keys(wanted).filter((feature) => feature !== AGENT);
