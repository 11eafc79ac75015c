/**
 * Keeps the pages of the engine's SQLite file in IndexedDB (see app/browser/storage.py).
 *
 * Each save is one transaction, so the stored file is always a committed state. Loading the file makes a worker its
 * owner, and only the latest owner can save, so two workers never mix their pages.
 */
import type { StorageState } from './types';

export interface Changes {
  pages: [number, Uint8Array][];
  count: number;
}

const PAGE_BYTES = 4096;
const PAGES = 'pages';
const OWNER = 'owner';
const RETRY_MS = 5000;

const resultOf = <T>(request: IDBRequest<T>): Promise<T> =>
  new Promise((resolve, reject) => {
    request.onsuccess = () => resolve(request.result);
    request.onerror = () => reject(request.error ?? new Error());
  });

const committed = (transaction: IDBTransaction): Promise<void> =>
  new Promise((resolve, reject) => {
    transaction.oncomplete = () => resolve();
    transaction.onabort = () => reject(transaction.error ?? new Error());
  });

export class StoredFile {
  #database: IDBDatabase | undefined;
  #owner = Math.random();
  #unsaved = new Map<number, Uint8Array>();
  #count = 0;
  #awaitsRetry = false;
  /** Resolves when every save so far has finished or failed. */
  saved: Promise<void> = Promise.resolve();

  constructor(
    private name: string,
    private onState: (state: StorageState) => void,
  ) {}

  /** Return the stored file, or undefined if there is none. */
  async load(): Promise<Uint8Array | undefined> {
    try {
      const opening = indexedDB.open(this.name);
      opening.onupgradeneeded = () =>
        [PAGES, OWNER].forEach((name) => opening.result.createObjectStore(name));
      const database = await resultOf(opening);
      // The user has cleared the site's data.
      database.onclose = database.onversionchange = () => this.stop('blocked');
      const transaction = database.transaction([PAGES, OWNER], 'readwrite');
      transaction.objectStore(OWNER).put(this.#owner, OWNER);
      const reading = resultOf(transaction.objectStore(PAGES).getAll() as IDBRequest<Uint8Array[]>);
      const [pages] = await Promise.all([reading, committed(transaction)]);
      this.#database = database;
      const file = new Uint8Array(pages.length * PAGE_BYTES);
      pages.forEach((page, index) => file.set(page, index * PAGE_BYTES));
      return pages.length === 0 ? undefined : file;
    } catch {
      this.stop('blocked');
      return undefined;
    }
  }

  /** Save nothing more, and leave the stored file as it is. */
  stop(state: StorageState): void {
    this.#database?.close();
    this.#database = undefined;
    this.#unsaved.clear();
    this.onState(state);
  }

  save({ pages, count }: Changes): void {
    if (this.#database === undefined) return;
    // A copy, because storing a view would store its whole buffer.
    for (const [number, page] of pages) this.#unsaved.set(number, page.slice());
    this.#count = count;
    this.saved = this.saved.then(() => this.#write());
  }

  async #write(): Promise<void> {
    if (this.#database === undefined || this.#unsaved.size === 0 || this.#awaitsRetry) return;
    const [pages, count] = [this.#unsaved, this.#count];
    this.#unsaved = new Map();
    try {
      const transaction = this.#database.transaction([PAGES, OWNER], 'readwrite');
      if ((await resultOf(transaction.objectStore(OWNER).get(OWNER))) !== this.#owner)
        return this.stop('taken');
      const store = transaction.objectStore(PAGES);
      for (const [number, page] of pages) store.put(page, number);
      store.delete(IDBKeyRange.lowerBound(count, true));
      await committed(transaction);
      this.onState('saving');
    } catch {
      if (this.#database === undefined) return;
      this.#unsaved = new Map([...pages, ...this.#unsaved]);
      this.#awaitsRetry = true;
      setTimeout(() => {
        this.#awaitsRetry = false;
        this.saved = this.saved.then(() => this.#write());
      }, RETRY_MS);
      this.onState('full');
    }
  }
}
