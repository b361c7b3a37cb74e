/** How a thread that serves an editor sees the files. Any other thread has no view, and reads the disk. */
export interface FileView {
  /** The text of a file that is open in the editor. It may not exist on disk. */
  readonly unsaved: (file: string) => string | undefined;
  /** The result of `read`, which is called again only once the file has changed on disk. `form` tells several readings of a file apart. */
  readonly remember: <T>(file: string, form: string, read: () => T) => T;
}

let current: FileView | undefined;

export const fileView = (): FileView | undefined => current;

/** Only one `work` may run at a time. */
export async function withFileView<T>(view: FileView, work: () => Promise<T>): Promise<T> {
  current = view;
  try {
    return await work();
  } finally {
    current = undefined;
  }
}
