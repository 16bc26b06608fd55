using System.Net;
using GitOpsKafka.Cli.Install;
using GitOpsKafka.Clients.Kubernetes;
using GitOpsKafka.Core.Kinds.Sources;

namespace GitOpsKafka.Cli.Check;

/// <summary>Checks an installation, regardless of whether the CLI, Helm or Kustomize created it.</summary>
internal sealed class InstallationChecks(
    LiveInstallation installation,
    IKubernetesDiagnostics diagnostics,
    TimeProvider time
)
{
    /// <summary>
    /// The rule that the dry run violates. Only the webhook enforces it, and no CRD or policy.
    /// </summary>
    private const string ViolatedRule = "GS-03";

    public async Task<List<CheckResult>> RunAsync(CancellationToken cancellationToken)
    {
        var version = await CheckResult.RunAsync("installation", name => CheckVersionAsync(name, cancellationToken));
        if (version.Status == CheckStatus.Failed)
            return [version];
        List<CheckResult> results =
        [
            version,
            await CheckResult.RunAsync("namespace-label", name => CheckLabelAsync(name, cancellationToken)),
            await CheckResult.RunAsync("crds", name => CrdCheck.RunAsync(name, installation.Api, cancellationToken)),
        ];
        foreach (var component in Component.All)
            results.Add(await CheckResult.RunAsync(component.Name, _ => CheckAsync(component, cancellationToken)));
        results.Add(await CheckResult.RunAsync("admission", name => CheckAdmissionAsync(name, cancellationToken)));
        results.AddRange(await new DeliveryChecks(installation, diagnostics, time).RunAsync(cancellationToken));
        return results;
    }

    private async Task<CheckResult> CheckVersionAsync(string name, CancellationToken cancellationToken)
    {
        if (await installation.ListWorkersAsync(installation.Namespace, cancellationToken) is not [var worker, ..])
            return CheckResult.Failed(
                name,
                $"GitOpsKafka is not installed in the namespace {installation.Namespace}",
                "pass the --namespace of the installation, or run 'gitopskafka bootstrap'"
            );

        var location = $"is installed in the namespace {installation.Namespace}";
        // The Kustomize base has no version label.
        var version = worker.Label(InstallLabels.Version);
        if (version is null)
            return CheckResult.Passed(name, $"GitOpsKafka {location}, and the CLI has version {ProductVersion.Number}");
        return version == ProductVersion.Number
            ? CheckResult.Passed(name, $"GitOpsKafka {version} {location}, and the CLI has the same version")
            : CheckResult.Warning(
                name,
                $"GitOpsKafka {version} {location}, but the CLI has version {ProductVersion.Number}",
                "upgrade the older one, so that 'validate' and 'plan' apply the same rules as the cluster"
            );
    }

    private async Task<CheckResult> CheckLabelAsync(string name, CancellationToken cancellationToken)
    {
        const string Label = $"{MetadataKeys.Operator}=true";
        var live = await installation.FindNamespaceAsync(cancellationToken);
        return live?.Label(MetadataKeys.Operator) == "true"
            ? CheckResult.Passed(name, $"the namespace has the label {Label}")
            : CheckResult.Failed(
                name,
                $"the namespace lacks the label {Label}, so the NetworkPolicies of Kafka clusters block GitOpsKafka",
                $"run 'kubectl label namespace {installation.Namespace} {Label} --overwrite'"
            );
    }

    private async Task<CheckResult> CheckAsync(Component component, CancellationToken cancellationToken)
    {
        if (component == Component.Webhook && !await HasWebhookAsync(cancellationToken))
            return WithoutWebhook(component.Name);
        var readiness = await component.GetReadinessAsync(installation, DateTimeOffset.MinValue, cancellationToken);
        return CheckResult.Of(component.Name, readiness);
    }

    /// <summary>
    /// Sends an invalid resource as a dry run. A denial proves that the API server reaches the webhook.
    /// </summary>
    public async Task<CheckResult> CheckAdmissionAsync(string name, CancellationToken cancellationToken)
    {
        var invalid = InstallLabels.CreateObject(
            new ObjectKey(ResourceKinds.Sources, installation.Namespace, "gitopskafka-check"),
            "spec",
            new JsonObject { ["url"] = "https://git.invalid/check.git", ["branch"] = "refs/heads/main" }
        );
        try
        {
            var options = new ApplyOptions(MetadataKeys.InstallManager, DryRun: true);
            await installation.Api.ApplyAsync(invalid, options, cancellationToken);
        }
        catch (KubernetesApiException failure) when (failure.Message.Contains(ViolatedRule, StringComparison.Ordinal))
        {
            return CheckResult.Passed(name, "the webhook denied an invalid resource in a dry run");
        }
        catch (KubernetesApiException failure) when (failure.Status == HttpStatusCode.InternalServerError)
        {
            return CheckResult.Failed(name, failure.Message, await FindRemedyAsync(failure, cancellationToken));
        }

        return await HasWebhookAsync(cancellationToken)
            ? CheckResult.Failed(
                name,
                "the API server accepted an invalid resource in a dry run",
                "install GitOpsKafka again to restore its ValidatingWebhookConfiguration, "
                    + "and check that the webhook is ready"
            )
            : WithoutWebhook(name);
    }

    private async Task<string> FindRemedyAsync(KubernetesApiException failure, CancellationToken cancellationToken)
    {
        var key = Component.Webhook.KeyIn(installation.Namespace) with { Type = ResourceType.NetworkPolicies };
        try
        {
            var policy = await installation.Api.GetAsync(key, cancellationToken);
            return WebhookCallFailure.RemedyFor(failure.Message, policy is not null && ListsPeersInEveryRule(policy));
        }
        catch (KubernetesApiException denial) when (denial.Status == HttpStatusCode.Forbidden)
        {
            return $"{WebhookCallFailure.RemedyFor(failure.Message, isRestricted: false)}; you may not read {key}";
        }
    }

    private static bool ListsPeersInEveryRule(KubeObject policy) =>
        policy.At("spec", "ingress") is not { } rules
        || rules.EnumerateArray().All(rule => rule.TryGetProperty("from", out _));

    private static CheckResult WithoutWebhook(string name) =>
        CheckResult.Warning(
            name,
            "the installation has no admission webhook, so kubectl accepts invalid resources",
            "enable the webhook, unless the installation is namespace-scoped"
        );

    private async Task<bool> HasWebhookAsync(CancellationToken cancellationToken) =>
        await installation.Api.GetAsync(Component.Webhook.KeyIn(installation.Namespace), cancellationToken) is not null;
}
