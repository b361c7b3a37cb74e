/** A path relative to a folder, without `.` and `..`. */
export function resolve(folder: string, path: string): string {
  const parts = path.startsWith('/') ? [] : folder === '' ? [] : folder.split('/');
  for (const part of path.split('/')) {
    if (part === '..' && parts.length > 0 && parts.at(-1) !== '..') parts.pop();
    else if (part !== '.' && part !== '') parts.push(part);
  }
  return (path.startsWith('/') || folder.startsWith('/') ? '/' : '') + parts.filter((part, i) => part !== '' || i > 0).join('/');
}

/** Whether a pattern is the file's path, a folder above it or a matching glob. */
export function matchesPath(file: string, pattern: string): boolean {
  if (file === pattern || file.startsWith(`${pattern}/`)) return true;
  if (pattern === '') return !/^(?:\/|\.\.\/)/.test(file);
  return /[*?]/.test(pattern) && matchesGlob(file, pattern);
}

/**
 * Matches a glob: `?` and `*` stay within a name, `**` crosses folders, and `**` before a slash matches any number of folders. It simulates
 * an NFA, because a regular expression with many stars can take exponential time.
 */
export function matchesGlob(path: string, pattern: string): boolean {
  const marks = pattern.match(/\*\*\/?|[^]/gu) ?? [];
  // The active states: the index of the next mark, plus 0.5 while inside the folders that `**/` matches.
  let places = new Set<number>();
  const reach = (next: Set<number>, place: number): void => {
    next.add(place);
    if (marks[place]?.startsWith('*')) reach(next, place + 1);
  };
  reach(places, 0);
  for (const letter of path) {
    const next = new Set<number>();
    for (const place of places) {
      const mark = marks[Math.floor(place)];
      if (mark === '**/') {
        next.add(Math.floor(place) + 0.5);
        if (letter === '/') reach(next, Math.floor(place) + 1);
      } else if (mark === '**' || (mark === '*' && letter !== '/')) reach(next, place);
      else if (mark === letter || (mark === '?' && letter !== '/')) reach(next, place + 1);
    }
    places = next;
  }
  return places.has(marks.length);
}

export const baseName = (path: string): string => path.slice(path.lastIndexOf('/') + 1);

/** The folder of a file as `resolve` takes it, which is empty for a file in the working directory. */
export const folderOf = (file: string): string => file.slice(0, Math.max(0, file.lastIndexOf('/')));

/** The same as a path, like `dirname`: `.` for the working directory, and `/` for the root. */
export const dirName = (path: string): string => folderOf(path) || (path.startsWith('/') ? '/' : '.');

/** The path of another file in the same folder. */
export const besideFile = (file: string, name: string): string => file.slice(0, file.lastIndexOf('/') + 1) + name;
