import { useEffect, useState } from 'preact/hooks';
import type { Problem, Shortage } from './api';
import { tar, type Picked } from './folders';
import { problem, told } from './http';
import { refresh } from './live';
import * as tus from './tus';

export type UploadState =
  | 'left'
  | 'waiting'
  | 'sending'
  | 'verifying'
  | 'paused'
  | 'cancelling'
  | 'failed'
  | 'done';

/**
 * A file on its way from this browser to the agent. Lives as long as the page, its offset longer:
 * what a former page left is known by name and size until its file is chosen again.
 */
export interface Upload {
  key: string;
  file: File | Pick<File, 'name' | 'size'>;
  state: UploadState;
  offset: number;
  bytesPerSecond: number;
  resumed: boolean;
  noSpaceOn: Shortage[];
  problem: Problem | null;
  /** Only if the file is an archive of small files: their digests, once the agent has them. */
  digests?: string[];
}

const FRESH = { offset: 0, bytesPerSecond: 0, resumed: false, noSpaceOn: [], problem: null };
const TRIES = 5; // of one request, before a person must decide
const uploads = new Map<string, Upload>();
const stops = new Map<string, AbortController>();
/** Files that were chosen again while they were being cancelled. */
const chosen = new Map<string, File>();
const listeners = new Set<() => void>();
let running = false;
let archives = 0;

addEventListener('beforeunload', (event) => {
  if ([...uploads.values()].some(({ state }) => state === 'waiting' || state === 'sending')) {
    event.preventDefault();
    event.returnValue = true; // for browsers from before 2024
  }
});

export function useUploads(): Upload[] {
  const [seen, show] = useState([...uploads.values()]);
  useEffect(() => {
    const listener = () => show([...uploads.values()]);
    listeners.add(listener);
    void recall();
    return () => void listeners.delete(listener);
  }, []);
  return seen;
}

/** Lists what a former page left, unless the agent has all of it by now, or nothing any more. */
async function recall() {
  const elsewhere = await onTheirWay();
  const keys = Array.from({ length: localStorage.length }, (_, i) => localStorage.key(i) ?? '');
  keys.forEach((key) => {
    const [, name, size] = /^bowline\.upload (.+) (\d+) -?\d+$/.exec(key) ?? [];
    if (!name || uploads.has(key) || elsewhere.includes(key)) return;
    uploads.set(key, { ...FRESH, key, file: { name, size: Number(size) }, state: 'left' });
    void lookAt(key, Number(size));
  });
  tell();
}

async function lookAt(key: string, size: number) {
  const address = localStorage.getItem(key) ?? '';
  const ask = () => tus.offset(address); // it does not tell while it verifies
  const offset = await patiently(ask, new AbortController().signal).catch(() => 0);
  if (uploads.get(key)?.state !== 'left') return;
  if (offset === null || (offset === size && size > 0)) forget(key);
  else change(key, { offset });
}

/** Whether this browser sends or sent the upload whose id begins so. */
export const isOwn = (id: string) =>
  Object.keys(localStorage).some(
    (key) => key.startsWith('bowline.upload ') && localStorage[key].includes(`/uploads/${id}`),
  );

/** Other pages of this browser know by a lock of that name what is being sent. */
function locked(key: string, sending: () => Promise<void>): Promise<void> {
  return 'locks' in navigator ? navigator.locks.request(key, sending).then(() => {}) : sending();
}

async function onTheirWay(): Promise<string[]> {
  const locks = 'locks' in navigator ? await navigator.locks.query() : {};
  return (locks.held ?? []).map((lock) => lock.name ?? '');
}

/** Takes files in. Small ones go together in one request; others alone, so that they can go on. */
export function add(files: Picked[]) {
  const small = files.filter(({ file }) => file.size < tus.SLICE);
  if (small.length > 1) {
    const key = `bowline.archive ${Date.now()} ${archives++}`;
    const file = tar(small, title(small));
    uploads.set(key, { ...FRESH, key, file, state: 'waiting', digests: [] });
  }
  addAlone(files.filter(({ file }) => small.length === 1 || file.size >= tus.SLICE).map(renamed));
}

/** Such as "12 files of maps". */
function title(files: Picked[]): string {
  const folder = files[0].path.split('/')[0];
  const shared = files.every(({ path }) => path.startsWith(`${folder}/`));
  return shared ? `${files.length} files of ${folder}` : `${files.length} files`;
}

const renamed = ({ path, file }: Picked) =>
  path === file.name ? file : new File([file], path, { lastModified: file.lastModified });

/** A file that was begun before goes on where it stopped. */
function addAlone(files: File[]) {
  for (const file of files) {
    const key = `bowline.upload ${file.name} ${file.size} ${file.lastModified}`;
    const known = uploads.get(key);
    if (known?.state === 'cancelling') chosen.set(key, file);
    if (known && !['left', 'paused', 'failed', 'done'].includes(known.state)) continue;
    uploads.set(key, { ...FRESH, key, file, state: 'waiting' });
  }
  tell();
  void work();
}

export function pause(key: string) {
  change(key, { state: 'paused', bytesPerSecond: 0 });
  stops.get(key)?.abort();
}

export function resume(key: string) {
  change(key, { state: 'waiting', problem: null });
  void work();
}

/** Takes it off the list once what the agent had of it is dropped. */
export function drop(key: string) {
  if (uploads.get(key)?.state === 'done') return forget(key);
  change(key, { state: 'cancelling', bytesPerSecond: 0, problem: null });
  const stop = stops.get(key);
  if (stop) stop.abort();
  else void cancel(key);
}

/** The agent refuses it while it still stores a slice whose sender has gone. */
async function cancel(key: string) {
  const address = localStorage.getItem(key);
  try {
    if (address) await patiently(() => tus.cancel(address), new AbortController().signal);
    forget(key);
  } catch (error) {
    chosen.delete(key);
    const state = uploads.get(key)?.file instanceof File ? 'failed' : 'left';
    change(key, { state, problem: problem(error) });
  }
}

function forget(key: string) {
  uploads.delete(key);
  localStorage.removeItem(key);
  const again = chosen.get(key);
  chosen.delete(key);
  if (again) addAlone([again]);
  else tell();
}

/** One file after the other: the network to the agent is the limit. */
async function work() {
  if (running) return;
  running = true;
  for (let next = waiting(); next; next = waiting()) await sendAlone(next);
  running = false;
}

const sendAlone = (upload: Upload) => locked(upload.key, () => send(upload));

const waiting = () => [...uploads.values()].find((upload) => upload.state === 'waiting');

async function send(upload: Upload) {
  const { key } = upload;
  const file = upload.file as File; // nothing waits before it was chosen
  const stop = new AbortController();
  stops.set(key, stop);
  change(key, { state: 'sending' });
  try {
    await (upload.digests ? sendArchive : sendFile)(key, file, stop.signal);
    change(key, { state: 'done', offset: file.size, bytesPerSecond: 0 });
    await refresh(['content', 'sync']).catch(() => {});
  } catch (error) {
    const stopped = error instanceof DOMException && error.name === 'AbortError';
    if (!stopped) change(key, { state: 'failed', bytesPerSecond: 0, problem: problem(error) });
  } finally {
    stops.delete(key);
    if (uploads.get(key)?.state === 'cancelling') void cancel(key);
  }
}

async function sendFile(key: string, file: File, stop: AbortSignal) {
  const [address, from] = await begin(key, file, stop);
  change(key, { offset: from, resumed: from > 0 });
  await sendSlices(key, file, address, from, stop);
  localStorage.removeItem(key);
}

async function sendArchive(key: string, file: File, stop: AbortSignal) {
  const unpack = () => tus.unpack(file, progressOf(key, file, 0), stop);
  const { items, noSpaceOn } = await patiently(unpack, stop);
  change(key, { digests: items.map((item) => item.digest), noSpaceOn });
}

/** Only the question is asked again: each order to create one may leave an upload behind. */
async function begin(key: string, file: File, stop: AbortSignal): Promise<[string, number]> {
  const known = localStorage.getItem(key);
  const at = known ? await patiently(() => tus.offset(known), stop) : null;
  if (known && at !== null) return [known, at];
  const [address, noSpaceOn] = await tus.create(file);
  localStorage.setItem(key, address);
  change(key, { noSpaceOn });
  return [address, 0];
}

function progressOf(key: string, file: File, from: number) {
  const began = performance.now();
  return (offset: number) => {
    const passed = (performance.now() - began) / 1000;
    const last = offset >= file.size;
    const bytesPerSecond = passed > 0.5 ? (offset - from) / passed : 0;
    change(key, { offset, bytesPerSecond, state: last ? 'verifying' : 'sending' });
  };
}

async function sendSlices(key: string, file: File, to: string, from: number, stop: AbortSignal) {
  const progress = progressOf(key, file, from);
  let offset = from;
  while (offset < file.size) {
    offset = await patiently(async (again) => {
      const at = again ? ((await tus.offset(to)) ?? offset) : offset;
      return at < file.size ? tus.append(to, file, at, progress, stop) : at;
    }, stop);
  }
}

/**
 * Tries once more, a little later each time, where that can help: the agent refuses to tell how an
 * upload stands while it verifies it, and then tells that it has all once the group has the content.
 */
async function patiently<T>(action: (again: boolean) => Promise<T>, stop: AbortSignal): Promise<T> {
  for (let tries = 1; ; tries++) {
    // A signal calls only those back who listened before it.
    if (stop.aborted) throw new DOMException('paused', 'AbortError');
    try {
      return await action(tries > 1);
    } catch (error) {
      if (!passing(error) || tries === TRIES) throw error;
      await rest(500 * 2 ** tries, stop);
    }
  }
}

/** What heals by itself: a broken connection, a module being exchanged, a place given to others. */
function passing(error: unknown): boolean {
  const problem = told(error);
  if (!problem || problem.type.endsWith('use-the-leader')) return false;
  return [0, 409, 429, 460, 502, 503].includes(problem.status);
}

function rest(milliseconds: number, stop: AbortSignal): Promise<void> {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(resolve, milliseconds);
    stop.addEventListener('abort', () => {
      clearTimeout(timer);
      reject(new DOMException('paused', 'AbortError'));
    });
  });
}

function change(key: string, patch: Partial<Upload>) {
  const upload = uploads.get(key);
  if (!upload) return;
  // A stopped upload may still hear of its last bytes.
  const stopped = upload.state === 'paused' || upload.state === 'cancelling';
  const late = stopped && (patch.state === 'sending' || patch.state === 'verifying');
  const state = late ? upload.state : (patch.state ?? upload.state);
  uploads.set(key, { ...upload, ...patch, state });
  tell();
}

function tell() {
  listeners.forEach((listener) => listener());
}
