using System.CommandLine;
using GitOpsKafka.Cli.Demo.Remote;
using GitOpsKafka.Cli.Output;

namespace GitOpsKafka.Cli.Install.Commands;

/// <summary><c>gitopskafka uninstall</c> removes what <c>bootstrap</c> or <c>install</c> created.</summary>
internal sealed class UninstallCommand(Command command, CliServices services) : ICommandAction
{
    public static readonly CommandHelp Help = new(
        "uninstall",
        "Remove GitOpsKafka. By default, the CRDs, all Kafka clusters and their data are kept.",
        """
        # Remove GitOpsKafka, and keep every Kafka cluster running
        gitopskafka uninstall

        # List what a complete removal would delete
        gitopskafka uninstall --delete-resources --delete-namespace --delete-crds --dry-run
        """,
        """
        0  Success
        1  The deletion was not confirmed, and nothing was changed
        2  Invalid usage, a failed request to the cluster, or a timeout
        """
    );

    private readonly Option<bool> _resources = command.AddFlag(
        "--delete-resources",
        "Also delete the Kafka clusters and all other resources in all namespaces, except the event cluster."
    );
    private readonly Option<bool> _installNamespace = command.AddFlag(
        "--delete-namespace",
        "Also delete the namespace of the installation, with the spools, the event cluster and its audit log."
    );
    private readonly Option<bool> _crds = command.AddFlag(
        "--delete-crds",
        "Also delete the CRDs. No resource may remain."
    );
    private readonly Option<bool> _dryRun = command.AddFlag(
        "--dry-run",
        "Print what would change, and change nothing."
    );
    private readonly Option<bool> _yes = command.AddFlag("--yes", "Do not ask for confirmation.", "-y");
    private readonly TargetOptions _target = new(command, services, hasTimeout: true);

    public async Task<int> RunAsync(CancellationToken cancellationToken)
    {
        var scope = new UninstallScope(_resources.Value, _installNamespace.Value, _crds.Value);
        var timeout = _target.ReadTimeout();
        using var access = _target.Connect();
        if (DemoClient.Find(access.Api) is not null)
        {
            var demo = new DemoInstallation(access, services.Console);
            return await demo.UninstallAsync(_dryRun.Value, cancellationToken);
        }

        var installation = new LiveInstallation(access.Api, _target.ReadNamespace());
        var plan = await UninstallPlan.CreateAsync(installation, scope, cancellationToken);
        services.Console.Write(plan.Describe().Select(StyledLine.Plain));
        if (plan.IsEmpty || _dryRun.Value)
            return ExitCode.Success;
        if (!_yes.Value && !await Confirmation.PromptAsync(services, "uninstall", cancellationToken))
            return ExitCode.Findings;

        var waiter = new Waiter(services.Console, services.Time, timeout);
        await new Uninstaller(installation, services.Console, waiter).RunAsync(plan, cancellationToken);
        return ExitCode.Success;
    }
}
