/** Which dialog is open. One at a time. */
export type DialogName = 'submit' | 'keys' | 'runs' | 'lessons' | 'challenges' | 'taint' | 'add-node' | 'compare' | 'node-pool' | 'autoscaler' | 'descheduler' | 'yaml' | 'share' | 'until' | 'invite';

/** Of a trace. */
export interface Tables {
  pods?: File;
  nodes?: File;
}

export interface Opened {
  name: DialogName;
  /** A tab for "submit", a node for "taint", a pool for "node-pool", "Pod/default/web" for "yaml". */
  subject?: string;
  /** What stands in it already: a manifest. */
  text?: string;
  /** What was dropped for it. */
  tables?: Tables;
}

class Dialogs {
  opened = $state.raw<Opened | null>(null);
  /** Runs whose replay warnings are shown. Independent of `opened`, which closes when the new run is there. */
  replayed = $state.raw<readonly string[]>([]);

  open(name: DialogName, subject?: string, text?: string, tables?: Tables): void {
    this.opened = { name, subject, text, tables };
  }

  close(): void {
    this.opened = null;
  }
}

export const dialogs = new Dialogs();
