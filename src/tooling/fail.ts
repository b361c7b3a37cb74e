/** Ends a tool because of its arguments or input, with exit status 2. */
export function fail(message: string): never {
  console.error(message);
  process.exit(2);
}
