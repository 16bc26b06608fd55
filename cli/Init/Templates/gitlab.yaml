# Validates every change, and shows the plan of each merge request.
# CI/CD variables: GITOPSKAFKA_URL is the URL of the linux-x64 archive, and GITOPSKAFKA_SHA256 is its checksum.
# The plan needs no cluster. For a live plan, put a read-only kubeconfig in the variable KUBECONFIG, of type File.
workflow:
  rules:
    - if: $CI_PIPELINE_SOURCE == "merge_request_event"
    - if: $CI_COMMIT_BRANCH == $CI_DEFAULT_BRANCH

default:
  image: buildpack-deps:bookworm-scm
  before_script:
    - |
      : "${GITOPSKAFKA_URL:?set this CI/CD variable to the URL of the linux-x64 archive}"
      : "${GITOPSKAFKA_SHA256:?set this CI/CD variable to the checksum of the archive}"
      tools=$(mktemp -d)
      curl --fail --silent --show-error --location --output "$tools/archive.tar.gz" "$GITOPSKAFKA_URL"
      echo "$GITOPSKAFKA_SHA256  $tools/archive.tar.gz" | sha256sum --check
      tar -xzf "$tools/archive.tar.gz" -C "$tools" --strip-components 1
      export PATH="$tools:$PATH"

validate:
  script:
    - gitopskafka validate .

plan:
  needs: [validate]
  rules:
    - if: $CI_PIPELINE_SOURCE == "merge_request_event"
  variables:
    GIT_DEPTH: "0" # The plan reads the target branch.
  script:
    # GitLab checks out the source branch, but the reconciler will read the result of the merge.
    # In a fork, origin does not have the current target branch, so the plan starts at the merge base.
    - |
      target="--base=$CI_MERGE_REQUEST_DIFF_BASE_SHA"
      if [ "$CI_PROJECT_ID" = "$CI_MERGE_REQUEST_PROJECT_ID" ]; then
        branch=$CI_MERGE_REQUEST_TARGET_BRANCH_NAME
        git fetch origin "+refs/heads/$branch:refs/remotes/origin/$branch"
        git -c user.name=CI -c user.email=ci@example.com merge --no-edit "origin/$branch"
        target="--base=origin/$branch"
      fi
      if [ -n "${KUBECONFIG:-}" ]; then target="--kubeconfig=$KUBECONFIG"; fi
    # Exit code 1 means that the plan has changes. Exit code 3 means that it meets a condition of --fail-on.
    - gitopskafka plan . --source __SOURCE__ "$target" --fail-on denied,blocked,data-loss || [ $? -eq 1 ]
