import type { Setting, SettingPlan, Values } from '../../config';
import { call, post } from '../../http';
import { refresh } from '../../live';
import type { State } from '../../store';

const ROOT = '/config';
const DRY = '?dryRun=true';

/** Performs a dry run of a change. */
export const plan = (pid: string, values: Values) =>
  call<SettingPlan>('PUT', `${ROOT}/${pid}${DRY}`, { values });

/** Changes a setting. The request is rejected if someone else has changed the setting since the given revision. */
export async function change(pid: string, values: Values, revision: number) {
  await call<Setting>('PUT', `${ROOT}/${pid}`, { values }, { 'If-Match': `"${revision}"` });
  await refresh(['config']).catch(() => {});
}

export const planRevert = (id: string, more: Record<string, string>) =>
  call<SettingPlan>('POST', `${ROOT}/journal/${id}/revert${DRY}`, {}, more);

export async function revert(id: string) {
  await post(`${ROOT}/journal/${id}/revert`);
  await refresh(['config']).catch(() => {});
}

/** Returns the reason the user cannot change settings, or null if it is allowed. */
export const missingRole = (state: State) =>
  state.session?.role === 'admin' ? null : 'Only admins can change settings.';
