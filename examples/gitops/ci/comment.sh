#!/bin/sh
# Posts or updates the comment on a pull request. Usage: comment.sh NUMBER FILE. Needs gh, GH_TOKEN and GITHUB_REPOSITORY.
#
# Only a comment of the token's user, or else of a bot, that starts with premortem's marker is overwritten.
# A pull request from a fork has a read-only token (docs.github.com, "Events that trigger workflows").
# The script then succeeds without posting, because the check has already written the job summary.
set -u
number=$1 file=$2
[ -f "$file" ] || { echo "there is no $file: see the error of the check" >&2; exit 2; }
# The report of a change that reaches no cluster is empty. It only replaces an earlier comment, which no longer holds.
if [ -s "$file" ]; then mark=$(head -n 1 "$file"); else mark='<!-- premortem diff -->'; fi
case $mark in '<!-- premortem -->' | '<!-- premortem diff -->') ;; *) echo "$file is not a report of premortem" >&2; exit 2 ;; esac

post() {
  comments=repos/$GITHUB_REPOSITORY/issues/$number/comments
  # Only a personal token has a user.
  user=$(gh api user --jq .id 2>/dev/null) || user=''
  case $user in '' | *[!0-9]*) author='.user.type == "Bot"' ;; *) author=".user.id == $user" ;; esac
  id=$(gh api --paginate "$comments" --jq ".[] | select($author and (.body | startswith(\"$mark\"))) | .id") || return 1
  id=$(printf '%s\n' "$id" | head -n 1)
  own=repos/$GITHUB_REPOSITORY/issues/comments/$id
  if [ ! -s "$file" ]; then
    [ -z "$id" ] || gh api --silent --method PATCH "$own" --raw-field "body=$mark
This change no longer reaches a cluster."
  elif [ -n "$id" ]; then gh api --silent --method PATCH "$own" --field "body=@$file"
  else gh api --silent --method POST "$comments" --field "body=@$file"
  fi
}
post && exit 0
echo "the comment could not be posted (a pull request from a fork?): the job summary has the report" >&2
