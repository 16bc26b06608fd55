using GitOpsKafka.Adapters.Hosting;

namespace GitOpsKafka.Reconciler;

internal static class ReconcilerSwitches
{
    public static SwitchTable Table { get; } =
        new(
            "gitopskafka-reconciler",
            "tracks a Git repository and publishes the required changes to the event topic",
            [
                new(
                    "--repository",
                    "Git:Url",
                    "repository to track: a path, file://, https://, ssh:// or user@host:path (required)"
                ),
                new("--branch", "Git:Branch", "branch to track (default: the repository's default branch)"),
                new("--path", "Git:Path", "folder that contains the manifests (default: the repository root)"),
                new("--default-namespace", "Git:DefaultNamespace", "namespace of resources that do not set one"),
                new(
                    "--helm-values-files",
                    "Git:Helm:ValuesFiles",
                    "Helm values files, comma-separated, from the repository root"
                ),
                new("--helm-values", "Git:Helm:Values", "inline Helm values, a YAML or JSON object"),
                new(
                    "--helm-release-name",
                    "Git:Helm:ReleaseName",
                    "Helm release name (default: the name of the chart)"
                ),
                new("--helm-namespace", "Git:Helm:Namespace", "Helm release namespace (default: --default-namespace)"),
                new("--name", "Git:Name", "name of the source (default: the last segment of the URL)"),
                new(
                    "--poll-interval",
                    "Git:PollInterval",
                    "time between two polls of the repository (default 00:01:00)"
                ),
                new("--cache-directory", "Git:CacheDirectory", "folder for the local copy of the repository"),
                new("--ca-file", "Git:CaFile", "PEM file with the CA certificates of the Git server"),
                new("--ssh-key-file", "Git:SshKeyFile", "file with the SSH private key"),
                new(
                    "--known-hosts-file",
                    "Git:KnownHostsFile",
                    "file with the SSH host keys, in the output format of ssh-keyscan"
                ),
                new(
                    "--signers-file",
                    "Git:SignersFile",
                    "file with the keys that may sign commits (default: signatures are not verified)"
                ),
                new(
                    "--hook-secret-file",
                    "Hooks:SecretFile",
                    "file with the secret for POST /hooks/generic (default: the Git webhook is disabled)"
                ),
                new(
                    "--bootstrap-servers",
                    "Bus:BootstrapServers",
                    "bootstrap servers of the Kafka cluster that has the event topic (required)"
                ),
                new("--topic", "Bus:Topic", "name of the event topic (default gitopskafka.changes)"),
                new(
                    "--spool-directory",
                    "Bus:SpoolDirectory",
                    "durable folder that stores events while Kafka is unavailable (required)"
                ),
                new(
                    "--settings-directory",
                    ProcessSettings.DirectoryKey,
                    "folder with one file per configuration key, such as Bus__Kafka__sasl.password in a mounted Secret"
                ),
                new(
                    "--kubeconfig",
                    "Kubernetes:Kubeconfig",
                    "kubeconfig file (default: the in-cluster configuration, or else KUBECONFIG)"
                ),
                new("--context", "Kubernetes:Context", "kubeconfig context to use"),
                new("--namespace", "Kubernetes:Namespace", "manage only this namespace (default: all namespaces)"),
                new(
                    "--maximum-deletes",
                    "Reconciler:MaximumDeletes",
                    "maximum number of deletions in one plan (default 10)"
                ),
                new(
                    "--prune",
                    "Reconciler:Prune",
                    "delete resources that are removed from the repository (default true)"
                ),
                new(
                    "--restore-drift",
                    "Reconciler:RestoreDrift",
                    "revert changes that were made outside Git (default true)"
                ),
                new(
                    "--hand-applied",
                    "Reconciler:HandApplied",
                    "reconcile resources that are not managed by Git, and track GitSource resources (default true)"
                ),
                new("--paused", "Reconciler:Paused", "plan and report without requesting changes (default false)"),
            ]
        );
}
