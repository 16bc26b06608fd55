using System.Text.RegularExpressions;
using GitOpsKafka.Cli;
using GitOpsKafka.Cli.Audit;
using GitOpsKafka.Cli.Output;
using GitOpsKafka.Cli.Run.Commands;
using GitOpsKafka.Clients.Kubernetes;
using GitOpsKafka.Tests.Support.Git;
using GitOpsKafka.Tests.Support.Tracing;
using Microsoft.Extensions.Options;

namespace GitOpsKafka.Tests.Integration;

/// <summary>Tests <c>gitopskafka run</c>, which runs the whole product in one process with its own audit log.</summary>
public sealed class RunTests
{
    private static readonly CancellationToken None = CancellationToken.None;

    [SkippableFact]
    [Trait("Category", "Soak")]
    public async Task Single_process_reconciles_a_repository_and_validates_applied_resources()
    {
        Skip.If(
            (TestDependencies.Current.ControllersSkipReason ?? TestDependencies.Current.GitHttpsSkipReason) is not null,
            TestDependencies.Current.ControllersSkipReason ?? TestDependencies.Current.GitHttpsSkipReason
        );
        using var folder = new TempFolder("run");
        await using var controlPlane = await ControlPlane.StartAsync(None);
        // The pods must become ready. Otherwise the change that waits for them would get ten seconds to finish when the
        // process stops.
        await using var pods = FakeKubelet.Start(controlPlane.KubeconfigPath);
        (
            await controlPlane.Kubectl.RunAsync(
                None,
                "apply",
                "--server-side",
                "-f",
                Path.Combine(Checkout.Root, "manifests", "crds")
            )
        ).EnsureSuccess();
        await controlPlane.Kubectl.WaitForCrdsAsync(None);
        (await controlPlane.Kubectl.RunAsync(None, "create", "namespace", "streaming")).EnsureSuccess();
        await using var git = await GitServer.StartAsync(None);
        var repository = await git.CreateRepositoryAsync("platform", None);
        var workingCopy = await repository.CloneAsync(None);
        await workingCopy.CommitAndPushAsync(
            new Dictionary<string, string?> { ["orders.yaml"] = Manifests.Cluster("orders") },
            "Begin",
            None
        );
        var webhook = new WebhookAddress(folder.Path, controlPlane.Ca);
        await using var collector = await OtlpReceiver.StartAsync();

        await using var run = new ProductProcess(
            "cli",
            folder.Path,
            [
                "run",
                "--verbose",
                "--repository",
                repository.HttpsUrl,
                "--ca-file",
                git.CaFile,
                "--kubeconfig",
                controlPlane.KubeconfigPath,
                "--spool-directory",
                folder.CreateFolder("spool"),
                "--checkpoint-namespace=gitopskafka",
                "--webhook-certificate-file",
                webhook.CertificateFile,
                "--webhook-key-file",
                webhook.KeyFile,
                "--webhook-listen",
                webhook.Port.Address,
            ]
        )
        {
            CollectorUrl = collector.Url,
        };
        await run.StartAsync(None);
        (
            await controlPlane.Kubectl.ApplyAsync(
                webhook.WithLocalAddress(WebhookAddress.ValidatingConfiguration),
                None
            )
        ).EnsureSuccess();

        await Eventually.TrueAsync(
            async () =>
                (
                    await controlPlane.Kubectl.RunAsync(
                        None,
                        "get",
                        "statefulset",
                        "--namespace",
                        "streaming",
                        "orders-brokers"
                    )
                ).ExitCode == 0,
            "the StatefulSet of the commit to be created"
        );
        string[] names = ["get", "validatingwebhookconfiguration/gitopskafka", "-ojsonpath={.webhooks[*].name}"];
        await Eventually.TrueAsync(
            async () =>
                (await controlPlane.Kubectl.GetAsync(None, names)).EndsWith(
                    " audit.gitopskafka.io",
                    StringComparison.Ordinal
                ),
            "the webhook to add its entry for the audit log"
        );
        await Eventually.TrueAsync(
            async () =>
                (
                    await controlPlane.Kubectl.RunAsync(
                        Manifests.Topic("orders.v1", config: "cleanup.policy: sometimes"),
                        None,
                        "apply",
                        "-f",
                        "-"
                    )
                ).Error.Contains("[KT-15]", StringComparison.Ordinal),
            "an invalid topic to be rejected"
        );
        var step = await collector.WaitForAsync(span => span.Name == "step ApplyObjects");
        var root = await collector.WaitForAsync(span => span.TraceId == step.TraceId && span.ParentId.Length == 0);
        Assert.Equal(("poll", "gitopskafka"), (root.Name, root.Service));

        await workingCopy.CommitAndPushAsync(
            new Dictionary<string, string?> { ["topic.yaml"] = Manifests.Topic("a", config: "cleanup.policy: often") },
            "Add an invalid topic",
            None
        );
        var reconcile = await CliAsync("reconcile", "--wait");
        Assert.Contains("was rejected", reconcile.Output + reconcile.Error, StringComparison.Ordinal);
        Assert.Contains("RevisionRejected", (await CliAsync("status", "-A")).Output, StringComparison.Ordinal);

        var audit = (await CliAsync("audit", "list")).EnsureSuccess();
        Assert.Contains("orders", audit.Output, StringComparison.Ordinal);
        var address = Regex.Match(run.Log, @"(?<=audit list --bootstrap-servers )\S+").Value;
        var localTopics = new LocalEventTopics(LiveServices.Create());
        var password = localTopics.FindByAddress(address)!.ClientProperties["sasl.password"];

        var repositoryStatus = await controlPlane.Kubectl.GetAsync(None, "get", "cm", "-n", "gitopskafka", "-oyaml");
        var leases = await controlPlane.Kubectl.GetAsync(None, "get", "leases", "-n", "gitopskafka", "-oname");
        Assert.Contains("/gitopskafka-run", leases, StringComparison.Ordinal);
        Assert.True(await ConfigMapOutlivesAnotherRunAsync(controlPlane), "the ConfigMap of a live process is kept");

        Assert.True(await run.StopAsync(None), run.Log);
        Assert.Equal(0, run.ExitCode);
        Assert.DoesNotContain(password, run.Log + repositoryStatus + audit.Error, StringComparison.Ordinal);
        var left = await controlPlane.Kubectl.RunAsync(None, "get", "configmaps", "--namespace", "gitopskafka");
        Assert.DoesNotContain("gitopskafka-repository", left.EnsureSuccess().Output, StringComparison.Ordinal);
        Assert.Contains("ReconcilerNotRunning", (await CliAsync("status", "-A")).Output, StringComparison.Ordinal);
        const string Labels = "--selector=gitopskafka.io/operator=true,app.kubernetes.io/managed-by=gitopskafka-cli";
        Assert.Equal("namespace/gitopskafka", await controlPlane.Kubectl.GetAsync(None, "get", "ns", Labels, "-oname"));

        // The next process continues the same log.
        await run.StartAsync(None);
        string[] verify = ["audit", "verify", "--install-namespace=gitopskafka"];
        await Eventually.TrueAsync(async () => (await CliAsync(verify)).ExitCode != 3, "the log to be anchored");
        (await CliAsync(verify)).EnsureSuccess();
        Assert.Contains("orders", (await CliAsync("audit", "list")).Output, StringComparison.Ordinal);
        var events = (await CliAsync("audit", "list", "--include-rejected")).Output;
        Assert.Matches("orders.v1 .*denied", events);
        Assert.True(await run.StopAsync(None), run.Log);
        await AssertOnlyAbandonedConfigMapsAreDeletedAsync(controlPlane);

        Task<ToolRun> CliAsync(params string[] arguments) =>
            ToolRun.RunAsync(
                "dotnet",
                [Checkout.GetProgramPath("cli"), .. arguments, "--kubeconfig", controlPlane.KubeconfigPath],
                None
            );
    }

    [SkippableFact]
    [Trait("Category", "Soak")]
    public async Task Environment_enables_signatures_leader_election_and_the_event_cluster()
    {
        var skipReason = TestDependencies.Current.ControllersSkipReason;
        Skip.If(skipReason is not null, skipReason);
        using var folder = new TempFolder("run");
        await using var controlPlane = await ControlPlane.StartAsync(None);
        var kubectl = controlPlane.Kubectl;
        await kubectl.GetAsync(None, "apply", "--server-side", "-f", Path.Combine(Checkout.Root, "manifests", "crds"));
        await kubectl.WaitForCrdsAsync(None);
        await kubectl.GetAsync(None, "create", "namespace", "streaming");
        await kubectl.GetAsync(None, "create", "namespace", "platform");
        using var repository = new SampleRepository().Write("orders.yaml", Manifests.Cluster("orders"));
        await repository.CommitAndReadAsync();

        await using var run = new ProductProcess("cli", folder.Path, "run", "--kubeconfig", controlPlane.KubeconfigPath)
        {
            UsesDns = false,
            Variables =
            {
                ["Git__Url"] = repository.Root,
                ["Git__Namespace"] = "platform",
                ["Git__CacheDirectory"] = folder.CreateFolder("cache"),
                ["Git__SignersFile"] = Path.Combine(Checkout.Root, "tests/Unit/Reconciler/Git/Signing/signers"),
                ["Bus__SpoolDirectory"] = folder.CreateFolder("spool"),
                ["EventCluster__Namespace"] = "platform",
                ["LeaderElection__Enabled"] = "true",
                ["LeaderElection__Namespace"] = "platform",
                ["RECONCILER_PAUSED"] = "true",
            },
        };
        await run.StartWithoutReadinessAsync(None);

        await WaitForAsync("leases", "gitopskafka-reconciler");
        await WaitForAsync("configmaps", "GIT-08");
        Assert.Equal("", await kubectl.GetAsync(None, "get", "kafkaclusters", "-n", "streaming", "-oname"));
        Assert.Contains("warning: RECONCILER_PAUSED is ignored", run.Log, StringComparison.Ordinal);

        // Nothing is planned until the repository has a valid commit.
        Assert.True(await run.StopAsync(None), run.Log);
        run.Variables.Remove("Git__SignersFile");
        run.Start();
        await WaitForAsync("statefulsets", "gitopskafka-events");
        Assert.True(run.IsRunning, run.Log);

        Task WaitForAsync(string type, string text) =>
            Eventually.TrueAsync(
                async () =>
                    (await kubectl.GetAsync(None, "get", type, "-n", "platform", "-ojson")).Contains(
                        text,
                        StringComparison.Ordinal
                    ),
                $"the {type} to contain {text}"
            );
    }

    private static async Task AssertOnlyAbandonedConfigMapsAreDeletedAsync(ControlPlane controlPlane)
    {
        // Process IDs on Linux and macOS are far below this one.
        const string Exited = "2000000000";
        (string? Holder, bool IsKept)[] cases =
        [
            (null, false),
            ($"{Environment.MachineName}/{Exited}", false),
            ($"another-laptop/{Exited}", true),
        ];
        foreach (var (holder, isKept) in cases)
        {
            var manifest = $$"""
                apiVersion: v1
                kind: ConfigMap
                metadata:
                  name: gitopskafka-repository
                  namespace: gitopskafka
                  labels: {gitopskafka.io/cluster: repository.gitopskafka}
                """;
            var lease = $$"""
                apiVersion: coordination.k8s.io/v1
                kind: Lease
                metadata: {name: gitopskafka-run, namespace: gitopskafka}
                spec: {holderIdentity: "{{holder}}"}
                """;
            string[] create = ["create", "--field-manager=gitopskafka", "-f", "-"];
            (await controlPlane.Kubectl.RunAsync(manifest, None, create)).EnsureSuccess();
            if (holder is not null)
                (await controlPlane.Kubectl.RunAsync(lease, None, create)).EnsureSuccess();

            Assert.Equal((holder, isKept), (holder, await ConfigMapOutlivesAnotherRunAsync(controlPlane)));
        }
    }

    /// <summary>Does what <c>run</c> does when it starts and stops, as the process of the test.</summary>
    private static async Task<bool> ConfigMapOutlivesAnotherRunAsync(ControlPlane controlPlane)
    {
        using var api = new KubernetesHttpApi(
            Options.Create(new KubernetesApiOptions { Kubeconfig = controlPlane.KubeconfigPath }),
            TimeProvider.System,
            new Random()
        );
        using var warnings = new StringWriter();
        var store = new RepositoryStatusStore(api, new CliConsole(warnings, warnings), null);

        await store.CreateAsync(TimeProvider.System.GetUtcNow(), None);
        await store.DeleteAsync(None);

        Assert.Equal("", warnings.ToString());
        return await api.GetAsync(RepositoryConfigMap.KeyIn("gitopskafka"), None) is not null;
    }
}
