using System.CommandLine;
using GitOpsKafka.Adapters.Hosting;
using GitOpsKafka.Adapters.Kubernetes;
using GitOpsKafka.Cli.Observed;
using GitOpsKafka.Cli.Output;
using GitOpsKafka.Install;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Cli.Commands;

/// <summary>
/// <c>gitopskafka remove-finalizers</c> removes the finalizer that only a worker would otherwise remove. The Helm chart
/// runs it after an uninstall.
/// </summary>
internal static class RemoveFinalizersCommand
{
    private static readonly HelpSections Help = new(
        """
        # Let Kubernetes delete resources in all namespaces without a worker
        gitopskafka remove-finalizers -A

        # Remove the finalizers in two namespaces, but do not complete the deletion of a protected resource
        gitopskafka remove-finalizers -n streaming,payments --keep-protected
        """,
        """
        0  Success
        2  Invalid usage, or the request to the cluster failed
        """
    );

    public static Command Create(CliServices services)
    {
        var command = new DocumentedCommand(
            "remove-finalizers",
            "Remove the finalizer of GitOpsKafka from all resources after an uninstall.",
            Help
        );
        var namespaceOption = command.AddNamespace(
            "A comma-separated list of namespaces. Defaults to the namespace of the current context."
        );
        var allNamespaces = command.AddAllNamespaces();
        var keepProtected = command.AddFlag(
            "--keep-protected",
            "Skip terminating resources that have deletion protection. Without the finalizer, they are deleted."
        );
        var kubernetes = new KubernetesOptions(command, services);
        command.SetAction(
            async (_, cancellationToken) =>
            {
                using var access = kubernetes.Connect();
                var namespaces = allNamespaces.Value ? null : namespaceOption.Value ?? access.Namespace;
                if (namespaces is not null && namespaces.Split(',').Any(string.IsNullOrWhiteSpace))
                    throw new CommandException("--namespace contains an empty name; use -A for all namespaces");
                var keepsProtected = keepProtected.Value;
                await RemoveAsync(access.Api, namespaces, keepsProtected, services.Console, cancellationToken);
                return 0;
            }
        );
        return command;
    }

    /// <summary>Removes the finalizer, and prints each resource that had it. Other finalizers are kept.</summary>
    /// <param name="namespaces">A comma-separated list of namespaces; null for all namespaces.</param>
    /// <param name="keepsProtected">Whether to skip a <see cref="ProtectedDeletion"/>.</param>
    public static async Task RemoveAsync(
        IKubernetesApi api,
        string? namespaces,
        bool keepsProtected,
        CliConsole console,
        CancellationToken cancellationToken
    )
    {
        var scopes = ResourceKinds
            .All.Where(kind => kind.Deletion.NeedsTeardown || kind.Deletion.HasOptionalTeardown)
            .SelectMany(kind => new WatchScope(kind.Type, namespaces).SplitByNamespace());
        var count = 0;
        foreach (var scope in scopes)
        {
            var list = await api.ListAsync(scope.Type, scope.Namespace, null, cancellationToken);
            foreach (var live in list.Items.Where(TeardownFinalizer.IsSetOn))
            {
                count++;
                if (keepsProtected && ProtectedDeletion.IsPending(live))
                {
                    ProtectedDeletion.Warn(console, live);
                    continue;
                }

                await api.RemoveFinalizerAsync(live, MetadataKeys.TeardownFinalizer, cancellationToken);
                console.Write(StyledLine.Plain($"{ResourceKinds.ResourceOf(live.Key)}: finalizer removed"));
            }
        }

        if (count == 0)
            console.Note($"No resource has the finalizer {MetadataKeys.TeardownFinalizer}.");
    }
}
