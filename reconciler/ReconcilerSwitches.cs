using GitOpsKafka.Reconciler.Feedback;
using GitOpsKafka.Reconciler.Git;
using GitOpsKafka.Reconciler.Hooks;

namespace GitOpsKafka.Reconciler;

internal static class ReconcilerSwitches
{
    public static SwitchTable Table { get; } =
        new(
            "gitopskafka-reconciler",
            "tracks a Git repository and publishes the required changes to the event topic",
            [
                SharedSwitches.Repository,
                SharedSwitches.Branch,
                SharedSwitches.Tag,
                SharedSwitches.Semver,
                SharedSwitches.Commit,
                SharedSwitches.Path,
                SharedSwitches.Source.WithNote("Defaults to the repository name in the URL."),
                SharedSwitches.DefaultNamespace,
                SharedSwitches.HelmValuesFiles.WithNote("The paths are relative to the repository root."),
                SharedSwitches.HelmValues,
                SharedSwitches.HelmReleaseName,
                SharedSwitches.HelmNamespace,
                SharedSwitches.PollInterval.WithNote("Defaults to 1m."),
                new(
                    "--cache-directory",
                    "Git:CacheDirectory",
                    "The directory for the local copy of the repository.",
                    "DIR"
                ),
                SharedSwitches.TokenFile,
                SharedSwitches.CaFile,
                SharedSwitches.SshKeyFile,
                SharedSwitches.KnownHostsFile,
                new(
                    "--signers-file",
                    "Git:SignersFile",
                    "Path to the keys that may sign commits. If not set, signatures are not verified.",
                    "FILE"
                ),
                SharedSwitches.HookSecretFile,
                .. FeedbackSwitches.All,
                SharedSwitches.BootstrapServers.WithNote("Required unless EventCluster:Namespace is set."),
                SharedSwitches.Topic.WithNote("Defaults to gitopskafka.changes."),
                SharedSwitches.SpoolDirectory.WithNote("Required."),
                SharedSwitches.SettingsDirectory,
                SharedSwitches.Kubeconfig,
                SharedSwitches.Context,
                SharedSwitches.Namespace,
                new(
                    "--maximum-deletes",
                    "Reconciler:MaximumDeletes",
                    "The maximum number of deletions in one plan. Defaults to 10.",
                    "COUNT"
                ),
                SharedSwitches.Prune.WithNote("Enabled by default; disable it with --prune=false."),
                new(
                    "--restore-drift",
                    "Reconciler:RestoreDrift",
                    "Revert changes that were made outside Git. Enabled by default; disable it with "
                        + "--restore-drift=false.",
                    ValueName: null
                ),
                new(
                    "--reconcile-unmanaged",
                    "Reconciler:ReconcileUnmanaged",
                    "Reconcile resources that are not managed by Git, and track the sources that are defined in the "
                        + "cluster. Enabled by default; disable it with --reconcile-unmanaged=false.",
                    ValueName: null
                ),
                new("--paused", "Reconciler:Paused", "Plan and report, but do not request changes.", ValueName: null),
            ]
        )
        {
            Common = ["--repository", "--branch", "--path", "--token-file", "--bootstrap-servers", "--spool-directory"],
            Sections =
            [
                .. AdapterServices.Sections,
                (ReconcilerOptions.Section, typeof(ReconcilerOptions)),
                (GitSourceOptions.Section, typeof(GitSourceOptions)),
                (HookOptions.Section, typeof(HookOptions)),
                (FeedbackOptions.Section, typeof(FeedbackOptions)),
            ],
        };
}
