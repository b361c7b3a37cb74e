/** Receives the current stage of a run, for a progress display. */
export interface Progress {
  /** Shows a stage; cheap enough to call for every file. */
  readonly stage: (text: string) => void;
  /** Erases what was shown. */
  readonly end: () => void;
}

export const NO_PROGRESS: Progress = { stage: () => undefined, end: () => undefined };
