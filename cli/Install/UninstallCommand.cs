using System.CommandLine;
using GitOpsKafka.Cli.Output;
using GitOpsKafka.Install;
using GitOpsKafka.Standalone.Demo.Remote;

namespace GitOpsKafka.Cli.Install;

/// <summary><c>gitopskafka uninstall</c> removes what <c>bootstrap</c> or <c>install</c> created.</summary>
internal static class UninstallCommand
{
    private static readonly HelpSections Help = new(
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

    public static Command Create(CliServices services)
    {
        var command = new DocumentedCommand(
            "uninstall",
            "Remove GitOpsKafka. By default, the CRDs, all Kafka clusters and their data are kept.",
            Help
        );
        var resources = command.AddFlag(
            "--delete-resources",
            "Also delete the Kafka clusters and all other resources in all namespaces, except the event cluster."
        );
        var installNamespace = command.AddFlag(
            "--delete-namespace",
            "Also delete the namespace of the installation, with the spools, the event cluster and its audit log."
        );
        var crds = command.AddFlag("--delete-crds", "Also delete the CRDs. No resource may remain.");
        var dryRun = command.AddFlag("--dry-run", "Print what would change, and change nothing.");
        var yes = command.AddFlag("--yes", "Do not ask for confirmation.", "-y");
        var target = new TargetOptions(command, services, hasTimeout: true);
        command.SetAction(
            async (_, cancellationToken) =>
            {
                var scope = new UninstallScope(resources.Value, installNamespace.Value, crds.Value);
                var timeout = target.ReadTimeout();
                using var access = target.Connect();
                if (DemoClient.Find(access.Api) is not null)
                {
                    var demo = new DemoInstallation(access, services.Console);
                    return await demo.UninstallAsync(dryRun.Value, cancellationToken);
                }

                var installation = new LiveInstallation(access.Api, target.ReadNamespace());
                var plan = await UninstallPlan.CreateAsync(installation, scope, cancellationToken);
                services.Console.Write(plan.Describe().Select(StyledLine.Plain));
                if (plan.IsEmpty || dryRun.Value)
                    return ExitCode.Success;
                if (!yes.Value && !await Confirmation.PromptAsync(services, "uninstall", cancellationToken))
                    return ExitCode.Findings;

                var waiter = new Waiter(services.Console, services.Time, timeout);
                await new Uninstaller(installation, services.Console, waiter).RunAsync(plan, cancellationToken);
                return ExitCode.Success;
            }
        );
        return command;
    }
}
