/** `kubectl run` without a command starts the default command of its image. */
import { INERT, type Subcommand, UNKNOWN } from '../../program.js';

/**
 * Images that only serve a page or sleep, and that smoke tests use (`Dockerfile-debian.template` of nginx/docker-nginx,
 * `build/pause/linux/pause.c` of kubernetes/kubernetes).
 */
const IDLE_IMAGE = /^(?:(?:docker\.io\/)?(?:library\/)?nginx|registry\.k8s\.io\/pause)(?::[\w.-]+)?$/;

/** Any other flag counts, because labels can put the pod behind a Service, and overrides can give it the host. */
export const run: Subcommand = {
  modelled: 'image=',
  irrelevant: 'restart= port= image-pull-policy=',
  ignoresFlags: true,
  read({ operands, unknown, value }) {
    const isSmokeTest = operands.length === 1 && unknown.length === 0 && IDLE_IMAGE.test(value('image') ?? '');
    return isSmokeTest ? INERT : UNKNOWN;
  },
};
