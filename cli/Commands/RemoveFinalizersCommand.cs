using System.CommandLine;
using GitOpsKafka.Cli.Install;
using GitOpsKafka.Cli.Observed;
using GitOpsKafka.Cli.Output;
using GitOpsKafka.Clients.Kubernetes.Watching;

namespace GitOpsKafka.Cli.Commands;

/// <summary>
/// <c>gitopskafka remove-finalizers</c> removes the finalizer that only a worker would otherwise remove. The Helm chart
/// runs it after an uninstall.
/// </summary>
internal sealed class RemoveFinalizersCommand(Command command, CliServices services) : ICommandAction
{
    public static readonly CommandHelp Help = new(
        "remove-finalizers",
        "Remove the finalizer of GitOpsKafka from all resources after an uninstall.",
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

    private readonly Option<string?> _namespace = command.AddNamespace(
        "A comma-separated list of namespaces. Defaults to the namespace of the current context."
    );
    private readonly Option<bool> _allNamespaces = command.AddAllNamespaces();
    private readonly Option<bool> _keepProtected = command.AddFlag(
        "--keep-protected",
        "Skip terminating resources that have deletion protection. Without the finalizer, they are deleted."
    );
    private readonly KubernetesOptions _kubernetes = new(command, services);

    /// <summary>Removes the finalizer, and prints each resource that had it. Other finalizers are kept.</summary>
    public async Task<int> RunAsync(CancellationToken cancellationToken)
    {
        using var access = _kubernetes.Connect();
        var namespaces = _allNamespaces.Value ? null : _namespace.Value ?? access.Namespace;
        if (namespaces is not null && namespaces.Split(',').Any(string.IsNullOrWhiteSpace))
            throw new CommandException("--namespace contains an empty name; use -A for all namespaces");
        var scopes = ResourceKinds
            .All.Where(kind => kind.Deletion.NeedsTeardown || kind.Deletion.HasOptionalTeardown)
            .SelectMany(kind => new WatchScope(kind.Type, namespaces).SplitByNamespace());
        var count = 0;
        foreach (var scope in scopes)
        {
            var list = await access.Api.ListAsync(scope.Type, scope.Namespace, null, cancellationToken);
            foreach (var live in list.Items.Where(TeardownFinalizer.IsSetOn))
            {
                count++;
                if (_keepProtected.Value && ProtectedDeletion.IsPending(live))
                {
                    ProtectedDeletion.Warn(services.Console, live);
                    continue;
                }

                await access.Api.RemoveFinalizerAsync(live, MetadataKeys.TeardownFinalizer, cancellationToken);
                services.Console.Write(StyledLine.Plain($"{ResourceKinds.ResourceOf(live.Key)}: finalizer removed"));
            }
        }

        if (count == 0)
            services.Console.Note($"No resource has the finalizer {MetadataKeys.TeardownFinalizer}.");
        return ExitCode.Success;
    }
}
