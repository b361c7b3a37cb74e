/** A file as it was read and as it would be written. */
export interface Change {
  readonly file: string;
  /** Undefined if the file does not exist yet. */
  readonly before: string | undefined;
  readonly after: string;
}
