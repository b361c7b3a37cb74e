/** The rows and lists of `npm run pairs`. */

export function printShare<T>(label: string, all: readonly T[], test: (one: T) => boolean): void {
  if (all.length > 0) console.log(`  ${label.padEnd(46)}${all.filter(test).length} of ${all.length}`);
}

export function printList(title: string, lines: readonly string[]): void {
  console.log([`\n${title} (${lines.length})`, ...lines].join('\n  '));
}
