import { useEffect, useState } from 'preact/hooks';
import { pollWhile } from './polling';
import { poll } from './http';
import type { TransportsView as Transports } from 'rest';

export type { TransportsView as Transports } from 'rest';

const PAUSE_MS = 3000; // poll, because no event reports changes to connections

export const transportName = (transport: string) => transport.toUpperCase();

/** Polls the transport status while the component is mounted. Returns null until the first response. */
export function useTransports(): [Transports | null, (now: Transports) => void] {
  const [known, setKnown] = useState<Transports | null>(null);
  useEffect(
    () =>
      pollWhile(
        (_, signal) => poll<Transports>('/link/transport', signal),
        (now) => {
          if (!('failed' in now)) setKnown(now); // on failure, keep the last known status
          return true;
        },
        PAUSE_MS,
      ),
    [],
  );
  return [known, setKnown];
}

/** Describes the transports currently used to connect to a host. */
export function describeTransports(known: Transports | null, host: string): string {
  if (!known) return '…';
  const over = known.hosts.find((one) => one.host === host)?.transports ?? [];
  return over.length === 0 ? 'not connected' : over.map(transportName).join(' and ');
}
