using GitOpsKafka.Cli.Observed;
using GitOpsKafka.Cli.Output;

namespace GitOpsKafka.Cli.Install.Commands;

/// <summary>Runs <c>install</c> and <c>uninstall</c> on a served demo, whose components run in one process.</summary>
internal sealed class DemoInstallation(KubernetesAccess access, CliConsole console)
{
    private const string HowToRemove = "press Ctrl+C in its terminal to remove it with all its simulated resources";

    public Task<int> InstallAsync(CancellationToken cancellationToken) =>
        ReportAsync(
            "GitOpsKafka is already running in the demo, which is a simulation. Nothing was changed.\n"
                + "To print the manifests of an installation, pass --export. "
                + "To apply them, pass the --kubeconfig of a real cluster.",
            cancellationToken
        );

    /// <exception cref="CommandException">It is not a dry run. Success would mean that the worker is gone.</exception>
    public Task<int> UninstallAsync(bool isDryRun, CancellationToken cancellationToken) =>
        isDryRun
            ? ReportAsync($"Nothing would change.\nThe demo has no installation; {HowToRemove}.", cancellationToken)
            : throw new CommandException($"the kubeconfig selects the demo, which has no installation; {HowToRemove}");

    private async Task<int> ReportAsync(string text, CancellationToken cancellationToken)
    {
        // The kubeconfig can outlive the demo.
        await access.Diagnostics.GetVersionAsync(cancellationToken);
        console.WriteLines(text);
        return ExitCode.Success;
    }
}
