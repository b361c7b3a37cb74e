/** Whether the command runs in a CI job. GitHub Actions and GitLab set this variable. */
export const isInCi = (): boolean => !['', '0', 'false'].includes(process.env['CI']?.toLowerCase() ?? '');

/** Whether others may read an output, as they may a job's log and a file. */
export const isPublished = (file: string | undefined): boolean => isInCi() || (file ?? '-') !== '-';
