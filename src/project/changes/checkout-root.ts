import { realpathSync } from 'node:fs';
import { basename, dirname, join, parse, relative } from 'node:path';

/** The prefix of temporary checkouts. The dot keeps them out of globs and folder scans. */
export const CHECKOUT_PREFIX = '.premortem-';

export const isCheckoutRoot = (folder: string): boolean =>
  basename(folder).startsWith(CHECKOUT_PREFIX) && dirname(folder) === realpathSync(process.getBuiltinModule('node:os').tmpdir());

/** The folder that a folder of a checkout mirrors. Undefined outside a checkout. */
export function mirroredFolder(folder: string): string | undefined {
  for (let above = folder; dirname(above) !== above; above = dirname(above))
    if (isCheckoutRoot(above)) return above === folder ? undefined : join(parse(folder).root, relative(above, folder));
  return undefined;
}
