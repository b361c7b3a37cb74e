import { statSync } from 'node:fs';
import { unlessThrows } from '../../model/values.js';

/** Differs once a file has changed. The change time also shows a copy that keeps the modification time. */
export function versionOnDisk(file: string): string {
  const stats = unlessThrows(() => statSync(file, { bigint: true }));
  return stats ? `${stats.ino} ${stats.size} ${stats.ctimeNs}` : 'missing';
}
