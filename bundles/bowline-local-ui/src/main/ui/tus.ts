import type { Shortage, Unpacked } from './api';
import { unreachable, csrfToken, problemOf, withCsrfRetry, refused, problemIn, url } from './http';

/** A tus 1.0 client. An upload resumes at the offset that the agent reports. */
const TUS = '1.0.0';
export const SLICE = 8 << 20; // bytes; at most this much data is lost if an upload is interrupted

interface TusResponse {
  status: number;
  header: (name: string) => string | null;
  text: string;
}

/** Creates an upload. Returns its URL and the hosts that do not have enough space for it. */
export async function create(file: File): Promise<[address: string, noSpaceOn: Shortage[]]> {
  const response = await send('POST', url('/uploads'), {
    'Upload-Length': String(file.size),
    'Upload-Metadata': `filename ${base64(new TextEncoder().encode(file.name))}`,
  });
  const address = response.header('Location');
  if (!address) throw refused(problemOf('', response.status));
  const { noSpaceOn = [] } = JSON.parse(response.text || '{}') as { noSpaceOn?: Shortage[] };
  return [new URL(address, location.href).pathname, noSpaceOn];
}

/** How much of an upload the agent has stored. */
export interface Progress {
  offset: number;
  /** The digest of the content item, once the upload is complete. */
  digest: string | null;
}

const progressIn = (response: TusResponse, otherwise: number): Progress => ({
  offset: Number(response.header('Upload-Offset') ?? otherwise),
  digest: response.header('Bowline-Digest'),
});

/** Returns the progress of an upload, or null if it no longer exists. */
export async function status(address: string): Promise<Progress | null> {
  try {
    const response = await send('HEAD', address, {});
    return progressIn(response, 0);
  } catch (error) {
    if (isNotFound(error)) return null;
    throw error;
  }
}

/** Sends the next slice. */
export async function append(
  address: string,
  file: File,
  from: number,
  progress: (bytes: number) => void,
  stop: AbortSignal,
): Promise<Progress> {
  const slice = file.slice(from, from + SLICE);
  const headers: Record<string, string> = {
    'Upload-Offset': String(from),
    'Content-Type': 'application/offset+octet-stream',
    ...(await checksum(slice)),
  };
  const response = await send('PATCH', address, headers, slice, (sent) => progress(from + sent), stop);
  return progressIn(response, from + slice.size);
}

/** Uploads a tar archive whose files each become a content item. This does not use tus and cannot be resumed. */
export async function unpack(
  archive: File,
  progress: (bytes: number) => void,
  stop: AbortSignal,
): Promise<Unpacked> {
  const headers = { 'Content-Type': 'application/x-tar' };
  const response = await send('PUT', url('/uploads?unpack=true'), headers, archive, progress, stop);
  return JSON.parse(response.text) as Unpacked;
}

/** Deletes the partial upload from the agent, if it still exists. */
export async function cancel(address: string) {
  try {
    await send('DELETE', address, {});
  } catch (error) {
    if (!isNotFound(error)) throw error;
  }
}

const isNotFound = (error: unknown) => [404, 410].includes(problemIn(error)?.status ?? 0);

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

const send = (...request: Request) => withCsrfRetry(() => sendOnce(request));

/** Uses XMLHttpRequest, because fetch does not report upload progress. */
function sendOnce([method, address, headers, body, progress, stop]: Request): Promise<TusResponse> {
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
    request.onerror = () => reject(refused(unreachable()));
    request.onabort = () => reject(new DOMException('paused', 'AbortError'));
    stop?.addEventListener('abort', () => request.abort());
    request.send(body ?? null);
  });
}
