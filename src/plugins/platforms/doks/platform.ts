import type { Platform } from '../../../kubernetes/platforms/platform.js';

export const doks: Platform = {
  name: 'doks',
  title: 'DigitalOcean Kubernetes',
  isManaged: true,
  signs: { labels: ['doks.digitalocean.com/node-pool-id'] },
};
