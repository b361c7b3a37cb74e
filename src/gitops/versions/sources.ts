import { PLATFORM_VERSIONS } from '../../generated/platforms/versions.js';
import type { VersionSource } from './declaration.js';
import { terraformSource } from './terraform.js';

export const OBJECT_SOURCES: readonly VersionSource[] = PLATFORM_VERSIONS.flatMap(({ objects = [] }) => objects);

export const FILE_SOURCES: readonly VersionSource[] = [
  ...PLATFORM_VERSIONS.flatMap(({ files = [] }) => files),
  terraformSource(PLATFORM_VERSIONS.flatMap(({ terraform }) => terraform ?? [])),
];

/** Whether a text that looks like a manifest may be one of those files. */
export const mayBeFileSource = (text: string): boolean => PLATFORM_VERSIONS.some(({ fileGroup }) => fileGroup && text.includes(fileGroup));
