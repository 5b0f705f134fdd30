/** Reads selected or dropped folders, and packs multiple files into a single tar archive for upload. */
import { refused } from './http';

/** A file and its path. The path becomes the name of the content item. */
export interface Picked {
  path: string;
  file: File;
}

const BLOCK = 512; // bytes

export const picked = (file: File): Picked => ({ path: file.webkitRelativePath || file.name, file });

/** Returns all dropped files, including those in folders. Call this before the drop handler returns. */
export async function dropped(transfer: DataTransfer): Promise<Picked[]> {
  const entries = Array.from(transfer.items).flatMap((item) => item.webkitGetAsEntry() ?? []);
  return entries.length > 0 ? below(entries) : Array.from(transfer.files).map(picked);
}

function below(entries: FileSystemEntry[]): Promise<Picked[]> {
  const found = entries.map(async (entry): Promise<Picked[]> => {
    if (entry.isDirectory) return children(entry as FileSystemDirectoryEntry).then(below);
    const file = await new Promise<File>((ok, fail) => (entry as FileSystemFileEntry).file(ok, fail));
    return [{ path: entry.fullPath.slice(1), file }];
  });
  return Promise.all(found).then((lists) => lists.flat());
}

/** Lists a folder. Browsers return the entries in batches, and an empty batch marks the end. */
async function children(folder: FileSystemDirectoryEntry): Promise<FileSystemEntry[]> {
  const reader = folder.createReader();
  let all: FileSystemEntry[] = [];
  for (;;) {
    const part = await new Promise<FileSystemEntry[]>((ok, fail) => reader.readEntries(ok, fail));
    if (part.length === 0) return all;
    all = all.concat(part);
  }
}

/** Builds a tar archive. The browser does not read the files until it sends the archive. */
export function tar(files: Picked[], name: string): File {
  const parts = files.flatMap(({ path, file }) => {
    const long = new TextEncoder().encode(path); // GNU long names have no length or character set limit
    return [
      header('L', long.length),
      long,
      padding(long.length),
      header('0', file.size),
      file,
      padding(file.size),
    ];
  });
  return new File([...parts, new Uint8Array(2 * BLOCK)], name);
}

const padding = (size: number) => new Uint8Array(-size & (BLOCK - 1));

function header(kind: string, size: number) {
  const block = new Uint8Array(BLOCK);
  const put = (at: number, text: string) => block.set(new TextEncoder().encode(text), at);
  put(0, 'file');
  put(100, '0000644'); // mode
  put(124, size.toString(8).padStart(11, '0'));
  put(148, ' '.repeat(8)); // the checksum is computed with its own field set to spaces
  put(156, kind);
  put(257, 'ustar  ');
  put(148, block.reduce((sum, byte) => sum + byte, 0).toString(8));
  return block;
}

const PART = /^(.+\.tar)\.part(\d+)of(\d+)$/;

/**
 * Replaces the parts that `bowline pack --split` has written with their concatenation.
 *
 * @throws a problem if a part is missing
 */
export function joinParts(files: Picked[]): Picked[] {
  const joined = new Map<string, Picked>();
  for (const { path, file } of files) {
    const [, whole, , count] = PART.exec(path) ?? [];
    if (!whole) joined.set(path, { path, file });
    else if (!joined.has(whole)) joined.set(whole, join(whole, Number(count), files));
  }
  return Array.from(joined.values());
}

function join(path: string, count: number, files: Picked[]): Picked {
  const parts: File[] = [];
  for (let number = 1; number <= count; number++) {
    const part = files.find((one) => {
      const [, whole, own, of] = PART.exec(one.path) ?? [];
      return whole === path && Number(own) === number && Number(of) === count;
    });
    if (!part) {
      const detail = `${path}.part${String(number).padStart(String(count).length, '0')}of${count} is missing`;
      const fix = `Select all ${count} parts together.`;
      throw refused({ type: 'about:blank', status: 400, title: 'The package is incomplete', detail, fix });
    }
    parts.push(part.file);
  }
  return { path, file: new File(parts, path, { lastModified: parts[0].lastModified }) };
}
