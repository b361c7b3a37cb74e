/** The header of kubeadm's table of certificates, which log lines may precede (kubeadm `cmd/kubeadm/app/cmd/certs.go`). */
const HEAD = /^CERTIFICATE\s+EXPIRES\s+RESIDUAL TIME\s/;

/** As kubeadm and OpenSSL abbreviate them. */
export const MONTHS = ['Jan', 'Feb', 'Mar', 'Apr', 'May', 'Jun', 'Jul', 'Aug', 'Sep', 'Oct', 'Nov', 'Dec'];

/** How many lines tell what a text is. */
const LOOK = 20;

/** Whether lines are what `kubeadm certs check-expiration` prints. */
export const isCertificateTable = (lines: readonly string[]): boolean => lines.slice(0, LOOK).some((line) => HEAD.test(line));
