import { refresh } from '../../live';
import type { State } from '../../store';

export const after = () => refresh(['config']).catch(() => {});

/** Returns the reason the user cannot change settings, or null if it is allowed. */
export const missingRole = (state: State) =>
  state.session?.role === 'admin' ? null : 'Only admins can change settings.';
