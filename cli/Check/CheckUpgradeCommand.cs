using System.CommandLine;
using GitOpsKafka.Cli.Install;
using GitOpsKafka.Cli.Observed;
using GitOpsKafka.Cli.Output;
using GitOpsKafka.Worker.Migrations;

namespace GitOpsKafka.Cli.Check;

/// <summary>
/// <c>gitopskafka check-upgrade</c> lists the operations that must finish before an upgrade. The Helm chart runs it as a
/// pre-upgrade hook.
/// </summary>
internal sealed class CheckUpgradeCommand(Command command, CliServices services) : ICommandAction
{
    private const string CheckName = "upgrade";

    public static readonly CommandHelp Help = new(
        "check-upgrade",
        "List the operations of an earlier release that must finish before an upgrade to this version.",
        """
        # Check all namespaces before you upgrade with Kustomize
        gitopskafka check-upgrade -A

        # Check the namespaces that one installation manages
        gitopskafka check-upgrade -n streaming,payments
        """,
        """
        0  No operation prevents the upgrade
        1  An operation must finish first
        2  Invalid usage, or the request to the cluster failed
        """
    );

    private readonly Option<string?> _namespace = command.AddNamespace(
        "A comma-separated list of namespaces. Defaults to the namespace of the current context."
    );
    private readonly Option<bool> _allNamespaces = command.AddAllNamespaces();
    private readonly KubernetesOptions _kubernetes = new(command, services);

    public async Task<int> RunAsync(CancellationToken cancellationToken)
    {
        using var access = _kubernetes.Connect();
        var namespaces = _allNamespaces.Value ? null : _namespace.Value ?? access.Namespace;
        if (namespaces is not null && namespaces.Split(',').Any(string.IsNullOrWhiteSpace))
            throw new CommandException("--namespace contains an empty name; use -A for all namespaces");
        if (!await PassesAsync(access.Api, namespaces, services.Console, cancellationToken))
            return ExitCode.Findings;

        var scope = namespaces ?? "any namespace";
        var message = $"no operation in {scope} prevents an upgrade to {ProductVersion.Number}";
        services.Console.Write(CheckLines.Of(CheckResult.Passed(CheckName, message)));
        return ExitCode.Success;
    }

    /// <summary>Prints each operation that prevents the upgrade, and returns whether there is none.</summary>
    /// <param name="namespaces">A comma-separated list of namespaces; null for all namespaces.</param>
    public static async Task<bool> PassesAsync(
        IKubernetesApi api,
        string? namespaces,
        CliConsole console,
        CancellationToken cancellationToken
    )
    {
        var unfinished = await UpgradeCheck.RunAsync(api, namespaces, cancellationToken);
        if (unfinished.Count == 0)
            return true;

        foreach (var (resource, description, remedy) in unfinished)
            console.Write(CheckLines.Of(CheckResult.Failed(CheckName, $"{resource}: {description}", remedy)));
        console.Note(
            $"Nothing was changed. GitOpsKafka {ProductVersion.Number} cannot continue these operations, so finish them "
                + "with the installed release, and then upgrade."
        );
        return false;
    }
}
