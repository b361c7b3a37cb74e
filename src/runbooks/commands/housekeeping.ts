/** Calls that change the operator's files and credentials, caches, free space, or what the next boot uses, but nothing that is running. */
import { matcherOf } from './argument-patterns.js';
import { platformPatterns } from './programs.js';

/** Whether a call is known to change nothing that is running. */
export const isHousekeeping = matcherOf({
  ...platformPatterns('housekeeping'),
  'mktemp ssh-add ssh-copy-id ssh-keygen kubectx kubens fstrim update-grub update-grub2 grub-mkconfig grub2-mkconfig': /^/,
  'mkinitcpio dracut depmod apt-key add-apt-repository apt-add-repository yum-config-manager ansible-galaxy ansible-lint': /^/,
  // ssh-agent(1) runs its operands as a command.
  'ssh-agent': /^(?:(?:-[aEPt] \S+|-\w+)(?: |$))*$/,
  // With -d, it deletes what the next boot needs.
  'update-initramfs': /^(?!(?:.* )?-[a-z]*d)/,
  // A push can start a deployment, and `submodule foreach` runs any command (git-submodule(1)).
  git: /^(?:-C \S+ )?(?:add|branch|checkout|clone|commit|config|fetch|pull|stash|submodule(?!.* foreach )|switch|tag)(?: |$)/,
  'terraform tofu terragrunt': /^(?:-chdir=\S+ )?(?:init|fmt|get|workspace)(?: |$)/,
  'pip pip3 pipx brew': /^(?:install|update|upgrade|cleanup|autoremove|tap)(?: |$)/,
  'python python3': /^-m (?:venv|pip install) /,
  gpg: /(?:^| )--dearmor(?: |$)/,
  openssl: /^(?:rand|genrsa)(?: |$)/,
  // Without a size, these only grow a volume.
  'growpart xfs_growfs': /^/,
  'resize2fs pvresize': /^\S+$/,
  swapoff: /^/,
  modprobe: /^(?!(?:.* )?(?:-[a-z]*r|--remove))\w/,
  ctr: /^(?:(?:-n|--namespace) \S+ )?(?:i|images?) (?:pull|import)(?: |$)/,
  direnv: /^(?:allow|export)(?: |$)/,
  'proxmox-boot-tool': /^refresh$/,
  fwupdmgr: /^refresh(?: |$)/,
  'resolvectl systemd-resolve': /^(?:--)?flush-caches$/,
});
