using System.CommandLine;
using GitOpsKafka.Cli.Demo.Remote;
using GitOpsKafka.Cli.Install;
using GitOpsKafka.Cli.Install.Commands;
using GitOpsKafka.Cli.Output;

namespace GitOpsKafka.Cli.Check;

/// <summary><c>gitopskafka check</c> diagnoses a cluster and the installation in it. It changes nothing.</summary>
internal sealed class CheckCommand(Command command, CliServices services) : ICommandAction
{
    public static readonly CommandHelp Help = new(
        "check",
        "Check the cluster and the installation, and print a remedy for each problem.",
        """
        # Check whether you can install GitOpsKafka in the current cluster
        gitopskafka check --pre

        # Check the installation in the namespace operators, and print the results as JSON
        gitopskafka check -n operators -o json
        """,
        """
        0  No check failed; there may be warnings
        1  A check failed
        2  Invalid usage, or the kubeconfig cannot be loaded
        """
    );

    private readonly Option<bool> _pre = command.AddFlag("--pre", "Check only the prerequisites of an installation.");
    private readonly Option<string> _output = command.AddOutput("text", "json", "yaml");
    private readonly TargetOptions _target = new(command, services, hasTimeout: false);

    public async Task<int> RunAsync(CancellationToken cancellationToken)
    {
        using var access = _target.Connect();
        var installation = new LiveInstallation(access.Api, _target.ReadNamespace());
        var isPre = _pre.Value;
        if (DemoClient.Find(access.Api) is not null)
        {
            var ofDemo = await new DemoChecks(access, services.Time).RunAsync(isPre, cancellationToken);
            return Print(ofDemo, _output.Value, services.Console);
        }

        var prerequisites = new PrerequisiteChecks(installation, access.Diagnostics) { RequiresPermissions = isPre };
        var results = await prerequisites.RunAsync(cancellationToken);
        // The first check fails if the API server is unusable.
        if (!isPre && results[0].Status != CheckStatus.Failed)
        {
            var checks = new InstallationChecks(installation, access.Diagnostics, services.Time);
            results.AddRange(await checks.RunAsync(cancellationToken));
        }

        return Print(results, _output.Value, services.Console);
    }

    private static int Print(List<CheckResult> checks, string format, CliConsole console)
    {
        var passed = !checks.Exists(result => result.Status == CheckStatus.Failed);
        console.WriteResult(format, new { passed, checks }, () => checks.SelectMany(CheckLines.Of));
        return passed ? ExitCode.Success : ExitCode.Findings;
    }
}
