/** What a platform's `changes.ts` lists: breaking changes that the objects of a cluster reveal. */
import { imageTag } from '../image-tags.js';
import type { Remedy } from '../../model/effects.js';
import type { Inventory, Node, Workload } from '../../model/inventory.js';
import type { Located } from '../../model/place.js';
import type { ResourceRequest } from '../../model/resource.js';

export interface PlatformChange {
  readonly id: string;
  readonly isPlatform: (node: Node) => boolean;
  /** The change takes effect when the control plane reaches a version, or when nodes with an operating system are first added. */
  readonly trigger: { readonly kubernetes: string } | { readonly osImage: string; readonly defaultSince: string };
  readonly severity: 'error' | 'warning';
  /** The fields that `affected` reads from `Inventory.resources`. */
  readonly request?: ResourceRequest;
  readonly affected: (inventory: Inventory) => readonly (Located & { readonly name: string; readonly namespace?: string })[];
  readonly resolvedBy: Remedy;
  readonly effect: string;
  readonly remedy: string;
  readonly source: string;
}

const JAVA_IMAGE = /(?:^|\/)(?:openjdk|adoptopenjdk|eclipse-temurin|amazoncorretto)$/;

/** Whether a workload's OpenJDK predates cgroup v2: 8u372, 11.0.16 or 15 (https://kubernetes.io/docs/concepts/architecture/cgroups/). */
function ignoresCgroupV2(workload: Workload): boolean {
  const tag = imageTag(workload, JAVA_IMAGE) ?? '';
  return Number(/^8u(\d+)/.exec(tag)?.[1]) < 372 || Number(/^11\.0\.(\d+)/.exec(tag)?.[1]) < 16 || /^(?:9|10|12|13|14)\b/.test(tag);
}

/** The shared fields of the breaking changes that move nodes to cgroup v2, where old JVMs ignore their memory limit. */
export const JVM_CGROUP_V2 = {
  severity: 'warning',
  affected: ({ workloads }: Inventory) => workloads.filter(ignoresCgroupV2),
  resolvedBy: 'cgroup-limits',
  effect: 'the new nodes use cgroup v2, where this JVM sizes its heap for the whole node and is OOM-killed',
  remedy: 'Use OpenJDK 8u372, 11.0.16, 15 or later, or set -Xmx',
} as const;
