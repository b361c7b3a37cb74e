/** Builds the lab's images from a static BusyBox, because the lab cannot pull any. */
import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { copyFileSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathOf } from './programs.js';

export const SERVER_IMAGE = 'lab.invalid/server:1';
export const PAUSE_IMAGE = 'lab.invalid/pause:1';
/** The port of `server.sh`. */
export const SERVER_PORT = 8080;

const CONFIGS = { [SERVER_IMAGE]: { Entrypoint: ['sh', '/server.sh'] }, [PAUSE_IMAGE]: { Entrypoint: ['sleep', '2147483647'] } };

/** Adds files under `root`, the layer that all images share. Returns the OCI configuration of each further image, by name. */
export type AddImages = (root: string) => Record<string, object>;

/** Returns the path of an archive for `ctr images import`. */
export function buildImages(folder: string, addImages?: AddImages): string {
  const bin = join(folder, 'files/bin');
  mkdirSync(bin, { recursive: true });
  copyFileSync(pathOf('busybox')!, join(bin, 'busybox'));
  for (const applet of ['sh', 'sleep', 'httpd', 'hostname', 'mkdir']) symlinkSync('busybox', join(bin, applet));
  copyFileSync(new URL('server.sh', import.meta.url), join(folder, 'files/server.sh'));
  const configs = { ...CONFIGS, ...addImages?.(join(folder, 'files')) };
  const tar = (...args: string[]) => execFileSync('tar', args, { cwd: folder });
  tar('-cf', 'layer.tar', '-C', 'files', '.');
  const layer = readFileSync(join(folder, 'layer.tar'));
  const rootfs = { type: 'layers', diff_ids: [`sha256:${createHash('sha256').update(layer).digest('hex')}`] };
  const architecture = process.arch === 'x64' ? 'amd64' : process.arch;
  const manifest = Object.entries(configs).map(([image, own], index) => {
    const config = { architecture, os: 'linux', config: { Env: ['PATH=/bin'], ...own }, rootfs };
    writeFileSync(join(folder, `${index}.json`), JSON.stringify(config));
    return { Config: `${index}.json`, RepoTags: [image], Layers: ['layer.tar'] };
  });
  writeFileSync(join(folder, 'manifest.json'), JSON.stringify(manifest));
  tar('-cf', 'images.tar', 'manifest.json', 'layer.tar', ...manifest.map(({ Config }) => Config));
  return join(folder, 'images.tar');
}
