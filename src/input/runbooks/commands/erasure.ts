/** Commands that may erase the data of workloads. Their node stays Ready, so no wait notices the loss. */

const FORMATS_DISK = /^(?:mkfs(?:\.\w+)?|wipefs|blkdiscard|sgdisk|lvremove|vgremove)$/;
/** The folders of the operating system and the container runtime, where no volume is expected. Our own choice. */
const SYSTEM_FOLDER = /^\/(?:tmp|run|etc|boot|usr|lib|var\/(?:tmp|run|cache|log|lib\/(?:apt|cni|containerd|kubelet\/\w+_state)))(?:\/|$)/;

export function erasesData(program: string, args: readonly string[]): boolean {
  if (program !== 'rm') return FORMATS_DISK.test(program);
  const isRecursive = args.some((word) => /^(?:-[a-z]*r|--recursive)/i.test(word));
  return isRecursive && args.some((word) => !word.startsWith('-') && !SYSTEM_FOLDER.test(word));
}
