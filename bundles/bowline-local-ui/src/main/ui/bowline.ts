/**
 * The API that a module's UI can import from `bowline`. Plug-ins depend on these exports, which are documented in
 * docs/ui-extensions.md.
 */
import type { UserRole } from './extension';
import { groupRole, leaderLost, needsRole, self, useStore } from './store';

export { Fragment, h } from 'preact';
export { useEffect, useMemo, useRef, useState } from 'preact/hooks';
export { jsx, jsxs } from 'preact/jsx-runtime'; // called by compiled TSX
export type { ComponentChildren } from 'preact';
export type { Items } from './api';
export { isKubernetes } from './cluster';
export type { Extension } from './extension';
export { ago, bytes, dateTime, many, sentence, withLocalTimes } from './format';
export { useAction, useGet, usePolled, useStatus } from './hooks';
export { call, get, post, remove, url } from './http';
export { useTopic } from './live';
export { CancelOperation } from './pages/activity/CancelOperation';
export { UploadButton } from './pages/content/UploadButton';
export { Button } from './parts/Button';
export { Card } from './parts/Card';
export { Bar, Chip, type Tone } from './parts/Chip';
export { Copy } from './parts/Copy';
export { Confirm, Dialog, DialogButton } from './parts/Dialog';
export { Choice, Field } from './parts/Field';
export { Icon } from './parts/Icon';
export { Link } from './parts/Link';
export { LogDialog, LogView } from './parts/LogDialog';
export { LongTable } from './parts/LongTable';
export { Loading, Notice, ProblemNotice } from './parts/Notice';
export { PageHead } from './parts/PageHead';
export { Pick } from './parts/Pick';
export { PlanConfirm } from './parts/PlanConfirm';
export { usePlan, whyNot } from './parts/Planned';
export { PlanView } from './parts/PlanView';
export { StatusAge } from './parts/StatusAge';
export { StatusProblem } from './parts/StatusProblem';
export { Table } from './parts/Table';
export { go, replace, useQuery } from './router';

/** The current state of this host and its group. */
export function useAgent() {
  const state = useStore();
  return { host: self(state), hosts: state.hosts, groupRole: groupRole(state), connected: state.connected };
}

/** Returns null if the user has the role. Otherwise returns a message to use as a button's `reason`. */
export const useRole = (needed: UserRole) => needsRole(useStore(), needed);

/** Returns null while the site accepts changes. Otherwise returns a message to use as a button's `reason`. */
export const useQuorum = () =>
  leaderLost(useStore()) > 0 ? 'The site has no quorum, so it refuses changes. See the Overview.' : null;
