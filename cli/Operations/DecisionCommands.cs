using System.CommandLine;
using GitOpsKafka.Cli.Commands;
using GitOpsKafka.Cli.Observed;

namespace GitOpsKafka.Cli.Operations;

/// <summary><c>gitopskafka operations approve</c> and <c>cancel</c>, which are the same for every type.</summary>
internal static class DecisionCommands
{
    private const int MinShaLength = 7;

    private static readonly CommandHelp ApproveHelp = new(
        "approve",
        "Approve a waiting operation.",
        """
        # Approve the deletion of a topic that a commit has removed
        gitopskafka operations approve kafkatopic/orders.v1 -n streaming

        # Approve everything that one commit waits for
        gitopskafka operations approve --commit 3c955758

        # Approve the attempt of an operation that you have reviewed
        gitopskafka operations approve group-reset-4f2a91c07be3d5a86c10 -n streaming --attempt 1
        """,
        """
        0  The operation is approved
        1  The operation was not found, has changed, is canceled or finished, or needs no approval
        2  Invalid usage, or the request to the cluster failed
        """
    );

    private static readonly CommandHelp CancelHelp = new(
        "cancel",
        "Cancel a waiting or running operation.",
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
        var command = new DocumentedCommand(ApproveHelp);
        var name = command.AddOptionalArgument(
            "NAME",
            "The operation, as NAME or NAMESPACE/NAME, or its resource, as KIND/NAME."
        );
        var commit = command.AddOption<string?>(
            "--commit",
            "Approve all changes of this commit that wait, in all namespaces unless -n is set.",
            "SHA"
        );
        var now = command.AddFlag("--now", "Also skip the deletion delay.");
        var attempt = command.AddOption<int?>(
            "--attempt",
            "Approve only this attempt. An edit of the request starts another one.",
            "NUMBER"
        );
        return Configure(command, services, ApproveAsync);

        Task<int> ApproveAsync(Scope scope, CancellationToken cancellationToken)
        {
            var approver = new ResourceApprover(services, scope.Access.Api, now.Value, scope.Format);
            return (name.Value, commit.Value) switch
            {
                (null, { Length: >= MinShaLength } sha) => approver.ApproveCommitAsync(
                    sha,
                    scope.Flag,
                    cancellationToken
                ),
                (null, not null) => throw new CommandException(
                    $"--commit needs at least {MinShaLength} digits of a SHA"
                ),
                ({ } text, null) when FindResource(text, scope) is { } key => approver.ApproveAsync(
                    key,
                    reviewed: null,
                    cancellationToken
                ),
                ({ } text, null) => HandlerOf(text, scope, services)
                    .ApproveAsync(attempt.Value, approver, cancellationToken),
                _ => throw new CommandException("specify either an operation, a resource or --commit"),
            };
        }
    }

    public static Command CreateCancel(CliServices services)
    {
        var command = new DocumentedCommand(CancelHelp);
        var name = command.AddArgument("NAME", "The operation, as NAME or NAMESPACE/NAME.");
        return Configure(command, services, (scope, cancellationToken) =>
            HandlerOf(name.Value, scope, services).CancelAsync(cancellationToken)
        );
    }

    private static DocumentedCommand Configure(
        DocumentedCommand command,
        CliServices services,
        Func<Scope, CancellationToken, Task<int>> decide
    )
    {
        var namespaceOption = command.AddNamespace(
            "The namespace of the operation. Defaults to the namespace of the current context."
        );
        var output = command.AddOutput("text", "json", "yaml");
        var kubernetes = new KubernetesOptions(command, services);
        command.SetAction(
            async (_, cancellationToken) =>
            {
                using var access = kubernetes.Connect();
                var flag = ResourceArguments.CheckNamespace(namespaceOption.Value);
                return await decide(new Scope(access, flag, output.Value), cancellationToken);
            }
        );
        return command;
    }

    private static DecisionHandler HandlerOf(string text, Scope scope, CliServices services) =>
        new(services, scope.Access.Api, KeyOf(text, scope.Flag, scope.Access), scope.Format);

    /// <returns>Null unless the text starts with a kind and a slash.</returns>
    private static ResourceKey? FindResource(string text, Scope scope) =>
        text.Split('/') is [var kind, _, ..] && KindNames.Find(kind) is not null
            ? ResourceArguments.Parse(text, name: null, scope.Flag, scope.Access)
            : null;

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

    /// <param name="Flag">The value of <c>--namespace</c>; null if it is not set.</param>
    private sealed record Scope(KubernetesAccess Access, string? Flag, string Format);
}
