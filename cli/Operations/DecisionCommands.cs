using System.CommandLine;
using GitOpsKafka.Adapters.Hosting;
using GitOpsKafka.Cli.Observed;
using GitOpsKafka.Platform.Objects;

namespace GitOpsKafka.Cli.Operations;

/// <summary><c>gitopskafka operations approve</c> and <c>cancel</c>, which are the same for every type.</summary>
internal static class DecisionCommands
{
    private static readonly HelpSections ApproveHelp = new(
        """
        # Approve the attempt that you have reviewed
        gitopskafka operations approve group-reset-4f2a91c07be3d5a86c10 -n streaming --attempt 1
        """,
        """
        0  The operation is approved
        1  The operation was not found, has changed, is canceled or finished, or needs no approval
        2  Invalid usage, or the request to the cluster failed
        """
    );

    private static readonly HelpSections CancelHelp = new(
        """
        # Cancel an operation, and print the commit to revert
        gitopskafka operations cancel group-reset-4f2a91c07be3d5a86c10 -n streaming
        """,
        """
        0  The cancellation is requested. A running operation that cannot stop safely still completes
        1  The operation was not found, already has another result, or ends only with a revert
        2  Invalid usage, or the request to the cluster failed
        """
    );

    public static Command CreateApprove(CliServices services)
    {
        var attempt = new Option<int?>("--attempt")
        {
            Description = "Approve only this attempt. An edit of the request starts another one.",
            HelpName = "NUMBER",
        };
        return Configure(
            new DocumentedCommand("approve", "Approve a waiting operation.", ApproveHelp) { attempt },
            services,
            (handler, parsed, cancellationToken) => handler.ApproveAsync(parsed.GetValue(attempt), cancellationToken)
        );
    }

    public static Command CreateCancel(CliServices services) =>
        Configure(
            new DocumentedCommand("cancel", "Cancel a waiting or running operation.", CancelHelp),
            services,
            (handler, _, cancellationToken) => handler.CancelAsync(cancellationToken)
        );

    private static DocumentedCommand Configure(
        DocumentedCommand command,
        CliServices services,
        Func<DecisionHandler, ParseResult, CancellationToken, Task<int>> decide
    )
    {
        var name = new Argument<string>("NAME") { Description = "The operation, as NAME or NAMESPACE/NAME." };
        var namespaceOption = CommonOptions.Namespace(
            "The namespace of the operation. Defaults to the namespace of the current context."
        );
        var output = CommonOptions.Output("text", "json", "yaml");
        var kubernetes = new KubernetesOptions();
        command.Add(name);
        command.Add(namespaceOption);
        command.Add(output);
        kubernetes.AddTo(command);
        command.SetAction(
            async (parsed, cancellationToken) =>
            {
                using var access = services.Kubernetes(kubernetes.Read(parsed, services));
                var flag = ResourceArguments.CheckNamespace(parsed.GetValue(namespaceOption));
                var key = KeyOf(parsed.GetRequiredValue(name), flag, access);
                var handler = new DecisionHandler(services, access.Api, key, parsed.GetRequiredValue(output));
                return await decide(handler, parsed, cancellationToken);
            }
        );
        return command;
    }

    private static ObjectKey KeyOf(string text, string? flag, KubernetesAccess access)
    {
        var parts = text.Split('/');
        if (parts.Length > 2 || Array.Exists(parts, string.IsNullOrEmpty))
            throw new CommandException($"{text}: expected NAME or NAMESPACE/NAME");

        var @namespace = parts.Length == 2 ? parts[0] : flag ?? access.Namespace;
        if (flag is not null && flag != @namespace)
            throw new CommandException($"{text} is not in namespace {flag}; remove --namespace");
        return new ObjectKey(ResourceType.KafkaOperations, @namespace, parts[^1]);
    }
}
