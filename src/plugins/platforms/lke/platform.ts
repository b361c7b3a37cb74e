import type { Platform } from '../../../kubernetes/platforms/platform.js';

export const lke: Platform = {
  name: 'lke',
  title: 'Linode Kubernetes Engine',
  isManaged: true,
  signs: { labels: ['lke.linode.com/pool-id'] },
};
