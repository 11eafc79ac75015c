/** Tracks the open dialog. Only one is open at a time. */
export type DialogName =
  | 'tasks'
  | 'submit'
  | 'keys'
  | 'new-run'
  | 'open-file'
  | 'faults'
  | 'taint'
  | 'add-node'
  | 'node-pool'
  | 'autoscaler'
  | 'descheduler'
  | 'yaml'
  | 'edit'
  | 'note'
  | 'talk-notes'
  | 'share'
  | 'state'
  | 'until'
  | 'invite'
  | 'class';

/** A trace's files. */
export interface Tables {
  pods?: File;
  nodes?: File;
}

/** What the import of a real cluster replaced, assumed and skipped. */
export interface ImportNotes {
  assumed: readonly string[];
  left_out: readonly string[];
  replaced?: readonly string[];
}

export interface Opened {
  name: DialogName;
  /** A tab or the object to edit for "submit", a node for "taint", a pool for "node-pool", "Pod/default/web" for "yaml" and "edit", a time in microseconds for a "note" on a moment. */
  subject?: string;
  /** A manifest to prefill. */
  text?: string;
  /** Why the server rejected that manifest. */
  rejection?: string;
  /** Trace files that were dropped on the page. */
  tables?: Tables;
}

class Dialogs {
  opened = $state.raw<Opened | null>(null);
  /** Runs whose replay warnings are shown. Separate from `opened`, which is cleared when the new run opens. */
  replayed = $state.raw<readonly string[]>([]);
  imported = $state.raw<ImportNotes | null>(null);

  open(name: DialogName, subject?: string, text?: string, tables?: Tables): void {
    this.opened = { name, subject, text, tables };
  }

  close(): void {
    this.opened = null;
  }
}

export const dialogs = new Dialogs();
