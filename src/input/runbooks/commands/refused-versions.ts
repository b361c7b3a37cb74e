/** Ways to write a version that a program refuses, whichever releases exist. */

export interface RefusedVersion {
  readonly pattern: RegExp;
  /** A clause about the version. */
  readonly reason: string;
  readonly repair: string;
}

/** A package with its version, as in `kubelet=1.34.3-1.1`, without the name. */
interface RefusedPackage extends RefusedVersion {
  readonly managers: RegExp;
}

const APT = /^apt(?:-get)?$/;
const DNF = /^(?:dnf5?|yum)$/;
const ANY = /^(?:apt|apt-get|dnf5?|yum|package)$/;

/**
 * From calls of apt-get 2.6, dnf 4.14 and the apt module of ansible-core 2.14 on a repository with packages like those of pkgs.k8s.io.
 * Only apt.kubernetes.io had the revision 00, and it has no release after September 2023
 * (https://kubernetes.io/blog/2023/08/15/pkgs-k8s-io-introduction/).
 */
export const REFUSED_PACKAGES: readonly RefusedPackage[] = [
  { managers: ANY, pattern: /^[=-]v\d/, reason: 'no version of a package begins with v', repair: 'remove the v' },
  {
    managers: ANY,
    pattern: /^[=-]1\.\d+(?:$|-)/,
    reason: 'the patch number is missing',
    repair: 'write the patch number too',
  },
  { managers: APT, pattern: /^-1\.\d/, reason: 'apt takes the version for a part of the name', repair: 'write = before the version' },
  { managers: DNF, pattern: /^=1\.\d/, reason: 'the version is taken for a part of the name', repair: 'write - before the version' },
  {
    managers: APT,
    pattern: /^=1\.\d+\.\d+-?$/,
    reason: 'apt compares the whole version, which ends in a revision such as -1.1',
    repair: 'end the version with -*, and quote it',
  },
  {
    managers: APT,
    pattern: /^=1\.(?:29|[3-9]\d)\.\d+-00$/,
    reason: 'no package since 1.29 has the revision 00',
    repair: 'replace -00 by -*, and quote the version',
  },
];
