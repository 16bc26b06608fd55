namespace GitOpsKafka.Cli.Install;

/// <summary>
/// Recognizes a protected resource whose delete request bypassed the webhook. Only the finalizer keeps such a resource,
/// so removing the finalizer would delete the resource and its pods.
/// </summary>
internal static class ProtectedDeletion
{
    public static bool IsPending(KubeObject live) => live.IsTerminating && DeletionProtection.IsEnabled(live);

    /// <summary>Warns that the resource keeps its finalizer.</summary>
    public static void Warn(IInstallReporter console, KubeObject live) =>
        console.Warn(
            $"{live.Key} keeps its finalizer, because it is terminating and has spec.deletionProtection; "
                + $"to delete all such resources, run 'gitopskafka remove-finalizers -n {live.Key.Namespace}'"
        );
}
