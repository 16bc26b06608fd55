using GitOpsKafka.Cli.Install;
using GitOpsKafka.Cli.Observed;
using GitOpsKafka.Core.Kinds.Sources;
using GitOpsKafka.Queries.Sources;

namespace GitOpsKafka.Cli.Check;

/// <summary>Checks the parts of a served demo that are real: admission, and the reading of the repository.</summary>
internal sealed class DemoChecks(KubernetesAccess access, TimeProvider time)
{
    private const string Namespace = ResourceLocator.InstallationNamespace;
    private const string Remedy = "to check a real cluster, pass its --kubeconfig";

    /// <param name="isPre">Whether to check the prerequisites of an installation, which the demo never meets.</param>
    public async Task<List<CheckResult>> RunAsync(bool isPre, CancellationToken cancellationToken)
    {
        if (isPre)
            return [CheckResult.Failed("kubernetes", "GitOpsKafka cannot be installed in the demo", Remedy)];
        var kubernetes = await CheckResult.RunAsync("kubernetes", name => CheckServerAsync(name, cancellationToken));
        if (kubernetes.Status == CheckStatus.Failed)
            return [kubernetes];
        var checks = new InstallationChecks(new LiveInstallation(access.Api, Namespace), access.Diagnostics, time);
        return
        [
            kubernetes,
            await CheckResult.RunAsync("admission", name => checks.CheckAdmissionAsync(name, cancellationToken)),
            await CheckResult.RunAsync("git", name => CheckGitAsync(name, cancellationToken)),
        ];
    }

    private async Task<CheckResult> CheckServerAsync(string name, CancellationToken cancellationToken)
    {
        var version = await access.Diagnostics.GetVersionAsync(cancellationToken);
        return CheckResult.Warning(name, $"Kubernetes {version} is a simulation without an installation", Remedy);
    }

    private async Task<CheckResult> CheckGitAsync(string name, CancellationToken cancellationToken)
    {
        const string Wait = "run the check again in a few seconds";
        var configMap = await access.Api.GetAsync(RepositoryConfigMap.KeyIn(Namespace), cancellationToken);
        if (configMap is null || RepositoryConfigMap.SourceNameOf(configMap) is not { } source)
            return CheckResult.Warning(name, "not checked: the reconciler has not reported a status yet", Wait);
        var state = SourceReadiness.Of(OwnRepository.ToSource(configMap, source));
        // The remedies of an installation refer to its pods.
        return state.IsReady
            ? CheckResult.Passed(name, state.Message)
            : CheckResult.Failed(name, state.Message, "read the output of the demo, or run 'gitopskafka status -A'");
    }
}
