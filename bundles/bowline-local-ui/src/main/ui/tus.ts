import type { Shortage, Unpacked } from './api';
import { away, csrfToken, problemOf, proven, refused, told, url } from './http';

/** A client for tus 1.0: an upload goes on at the offset that the agent answers. */
const TUS = '1.0.0';
export const SLICE = 8 << 20; // bytes; what one interruption may cost

interface Answer {
  status: number;
  header: (name: string) => string | null;
  text: string;
}

/** Begins an upload; answers its address, and on which hosts it will not fit. */
export async function create(file: File): Promise<[address: string, noSpaceOn: Shortage[]]> {
  const answer = await send('POST', url('/uploads'), {
    'Upload-Length': String(file.size),
    'Upload-Metadata': `filename ${base64(new TextEncoder().encode(file.name))}`,
  });
  const address = answer.header('Location');
  if (!address) throw refused(problemOf('', answer.status));
  const { noSpaceOn = [] } = JSON.parse(answer.text || '{}') as { noSpaceOn?: Shortage[] };
  return [new URL(address, location.href).pathname, noSpaceOn];
}

/** Bytes that the agent has safe on disk; null if it does not know the upload any more. */
export async function offset(address: string): Promise<number | null> {
  try {
    return Number((await send('HEAD', address, {})).header('Upload-Offset') ?? 0);
  } catch (error) {
    if (gone(error)) return null;
    throw error;
  }
}

/** Sends the next slice and answers the new offset. */
export async function append(
  address: string,
  file: File,
  from: number,
  progress: (bytes: number) => void,
  stop: AbortSignal,
): Promise<number> {
  const slice = file.slice(from, from + SLICE);
  const headers: Record<string, string> = {
    'Upload-Offset': String(from),
    'Content-Type': 'application/offset+octet-stream',
    ...(await checksum(slice)),
  };
  const answer = await send('PATCH', address, headers, slice, (sent) => progress(from + sent), stop);
  return Number(answer.header('Upload-Offset') ?? from + slice.size);
}

/** Sends a tar archive, of which each file becomes an item. This is no part of tus: it cannot go on. */
export async function unpack(
  archive: File,
  progress: (bytes: number) => void,
  stop: AbortSignal,
): Promise<Unpacked> {
  const headers = { 'Content-Type': 'application/x-tar' };
  const answer = await send('PUT', url('/uploads?unpack=true'), headers, archive, progress, stop);
  return JSON.parse(answer.text) as Unpacked;
}

/** Drops what the agent has of it, if it still has any. */
export async function cancel(address: string) {
  try {
    await send('DELETE', address, {});
  } catch (error) {
    if (!gone(error)) throw error;
  }
}

const gone = (error: unknown) => [404, 410].includes(told(error)?.status ?? 0);

async function checksum(slice: Blob): Promise<Record<string, string>> {
  if (!globalThis.crypto?.subtle) return {};
  const bytes = await slice.arrayBuffer();
  const hash = await crypto.subtle.digest('SHA-256', bytes);
  return { 'Upload-Checksum': `sha256 ${base64(new Uint8Array(hash))}` };
}

function base64(bytes: Uint8Array): string {
  return btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(''));
}

type Request = [
  method: string,
  address: string,
  headers: Record<string, string>,
  body?: Blob,
  progress?: (sent: number) => void,
  stop?: AbortSignal,
];

const send = (...request: Request) => proven(() => sendOnce(request));

/** XMLHttpRequest, because fetch tells no progress of what it sends. */
function sendOnce([method, address, headers, body, progress, stop]: Request): Promise<Answer> {
  return new Promise((resolve, reject) => {
    const request = new XMLHttpRequest();
    request.open(method, address);
    const all = { 'Tus-Resumable': TUS, 'X-Bowline-Csrf': csrfToken(), ...headers };
    Object.entries(all).forEach(([name, value]) => request.setRequestHeader(name, value));
    if (progress) request.upload.onprogress = (event) => progress(event.loaded);
    request.onload = () => {
      if (request.status >= 400) reject(refused(problemOf(request.responseText, request.status)));
      else {
        const header = (name: string) => request.getResponseHeader(name);
        resolve({ status: request.status, header, text: request.responseText });
      }
    };
    request.onerror = () => reject(refused(away()));
    request.onabort = () => reject(new DOMException('paused', 'AbortError'));
    stop?.addEventListener('abort', () => request.abort());
    request.send(body ?? null);
  });
}
