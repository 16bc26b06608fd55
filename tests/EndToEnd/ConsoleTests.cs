using System.Net;
using System.Security.Cryptography;
using GitOpsKafka.Tests.Support.Consoles;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace GitOpsKafka.Tests.EndToEnd;

/// <summary>Tests the console of the Helm chart and <c>gitopskafka ui</c> in a browser, against real pods.</summary>
[Collection(EmptyClusterCollection.Name)]
[Trait("Category", "Soak")]
public sealed class ConsoleTests(ITestOutputHelper output)
{
    private const string Namespace = "streaming";

    private const string Message = "Add <b>returns</b> <img src=x onerror=\"window.ran=1\">";

    private const string Manifests = $$"""
        apiVersion: gitopskafka.io/v1alpha1
        kind: KafkaCluster
        metadata: {name: shop, namespace: {{Namespace}} }
        spec:
          version: {{EmptyCluster.KafkaVersion}}
          internalTls: false
          authorization: {type: none}
          listeners: [{name: plain, port: 9092, tls: false, authentication: {type: none} }]
          brokers:
            replicas: 1
            storage: {volumes: [{id: 0, size: 1Gi}]}
            resources: {requests: {cpu: 50m, memory: 384Mi} }
            jvm: {heap: 256Mi}
          config: {offsets.topic.replication.factor: 1, offsets.topic.num.partitions: 1}
        ---
        apiVersion: gitopskafka.io/v1alpha1
        kind: KafkaTopic
        metadata: {name: orders, namespace: {{Namespace}} }
        spec: {clusterRef: {name: shop}, partitions: 3, replicationFactor: 1}

        """;

    private const string NewTopic = $$"""
        apiVersion: gitopskafka.io/v1alpha1
        kind: KafkaTopic
        metadata: {name: returns, namespace: {{Namespace}} }
        spec: {clusterRef: {name: shop}, partitions: 1, replicationFactor: 1}

        """;

    /// <summary>The views of what this platform does not have.</summary>
    private static readonly string[] ViewsWithoutSubject =
    [
        "/backups/{ns}/{name}",
        "/connectors/{ns}/{name}",
        "/groups/{ns}/{name}",
        "/resources/{kind}/{ns}/{name}",
        "/restores/{ns}/{name}",
        "/schemas/{ns}/{name}",
    ];

    private static readonly CancellationToken None = CancellationToken.None;

    /// <summary>The steps share one test, because they need the same installation.</summary>
    [SkippableFact]
    public Task Console_shows_the_platform_after_a_login_and_on_a_laptop()
    {
        var skipReason = TestDependencies.Current.ChromiumSkipReason;
        Skip.If(skipReason is not null, skipReason);
        return EmptyCluster.RunAsync(output, async cluster =>
        {
            await using var issuer = await OidcIssuer.StartAsync(TimeProvider.System, cluster.Nodes.Host);
            using var port = LoopbackPort.Reserve();
            var url = new Uri($"http://{port.Address}");
            await InstallAsync(cluster, issuer, url);
            await using var forwarding = await ForwardAsync(cluster, port);
            await using (var browser = await ConsoleBrowser.StartAsync(url, new Uri(issuer.Url)))
            {
                issuer.User = OidcIssuer.Claims("olga@example.com", "operators");
                await CheckAllViewsAsync(cluster, browser);
                issuer.User = OidcIssuer.Claims("ada@example.com", "streaming");
                await CheckTeamMemberAsync(cluster, browser);
            }

            var requests = cluster
                .Nodes.AuditLog.Read()
                .Where(entry => entry.User.EndsWith(":gitopskafka-console", StringComparison.Ordinal))
                .ToList();
            Assert.Contains(requests, entry => entry.Resource == "subjectaccessreviews");
            Assert.DoesNotContain(requests, entry => entry.Code == 403);
            var log = await cluster.KubectlAsync("-n", HelmRelease.Namespace, "logs", "deployment/gitopskafka-console");
            output.WriteLine(log);
            Assert.All(issuer.Issued, token => Assert.DoesNotContain(token, log, StringComparison.Ordinal));
            await CheckLocalConsoleAsync(cluster);
        });
    }

    private static async Task InstallAsync(EmptyCluster cluster, OidcIssuer issuer, Uri url)
    {
        await cluster.KubectlAsync("create", "namespace", Namespace);
        await cluster.KubectlAsync("create", "namespace", HelmRelease.Namespace);
        await cluster.KubectlAsync(
            "label",
            "namespace",
            HelmRelease.Namespace,
            "pod-security.kubernetes.io/enforce=restricted"
        );
        await cluster.KubectlAsync([
            "create",
            "secret",
            "generic",
            "gitopskafka-console",
            $"--namespace={HelmRelease.Namespace}",
            $"--from-literal=session-key={RandomNumberGenerator.GetHexString(64)}",
            $"--from-literal=client-secret={issuer.ClientSecret}",
        ]);
        await cluster.PushAsync("shop.yaml", Manifests);
        await cluster.Helm.InstallAsync(
            $"source.url={cluster.Repository.GitUrl},source.interval=2s",
            "events.cluster.replicas=1,reconciler.replicas=1,worker.replicas=1,webhook.enabled=false",
            $"console.enabled=true,console.url={url},console.tlsClusters.{HelmRelease.Namespace}[0]=gitopskafka-events",
            $"console.oidc.issuerUrl={issuer.Url},console.oidc.clientId={OidcIssuer.ClientId}",
            "console.oidc.usernameClaim=email,console.oidc.groupsClaim=groups,console.oidc.groupsPrefix=oidc:",
            $"console.oidc.caCertificate={issuer.Ca.CertificatePem}"
        );
        const string Role = "--clusterrole=gitopskafka-view";
        await cluster.KubectlAsync("create", "clusterrolebinding", "operators", Role, "--group=oidc:operators");
        await cluster.KubectlAsync("create", "rolebinding", "team", Role, "--group=oidc:streaming", "-n", Namespace);
        cluster.LogStep("chart installed");
        await cluster.WaitForReadyAsync("kafkatopic/orders", Namespace, timeout: TimeSpan.FromMinutes(10));
        await cluster.KubectlAsync(
            "-n",
            HelmRelease.Namespace,
            "rollout",
            "status",
            "deployment/gitopskafka-console",
            "--timeout=2m"
        );
        cluster.LogStep("the topic and the console are ready");
    }

    private static async Task<ChildProcess> ForwardAsync(EmptyCluster cluster, LoopbackPort port)
    {
        string[] arguments =
        [
            "port-forward",
            "service/gitopskafka-console",
            $"{port}:80",
            $"--address={LoopbackPort.Host}",
            $"--namespace={HelmRelease.Namespace}",
            $"--kubeconfig={cluster.Nodes.KubeconfigPath}",
            $"--cache-dir={Path.Combine(cluster.Home, "kubectl")}",
        ];
        var logFile = Path.Combine(cluster.Home, "port-forward.log");
        var process = ChildProcess.Start("port-forward", TestDependencies.Current.Kubectl!, arguments, logFile);
        await process.WaitUntilAsync(
            _ => Task.FromResult(process.ReadLogTail().Contains("Forwarding from", StringComparison.Ordinal)),
            TimeSpan.FromMinutes(1),
            None
        );
        return process;
    }

    private static async Task CheckAllViewsAsync(EmptyCluster cluster, ConsoleBrowser browser)
    {
        var page = await browser.OpenAsync();
        await Expect(page.Locator(".account")).ToContainTextAsync("olga@example.com");
        await WaitForAllSourcesAsync(page);
        cluster.LogStep("the console has read Kafka and verified the audit log");

        var unvisited = await browser.VisitEveryViewAsync(page);

        Assert.Empty(unvisited.Except(ViewsWithoutSubject, StringComparer.Ordinal));
        cluster.LogStep("every view works");
    }

    /// <summary>Waits until open pages show data from the event topic, and from Kafka with and without TLS.</summary>
    private static async Task WaitForAllSourcesAsync(IPage page)
    {
        await ExpectTextAsync("/changes", "orders");
        await ExpectTextAsync($"/topics/{Namespace}/orders", "in sync");
        await ExpectTextAsync($"/topics/{HelmRelease.Namespace}/gitopskafka-events", "in sync");
        await Eventually.TrueAsync(
            async () =>
                await page.EvaluateAsync<string>(
                    "async () => (await (await fetch('/api/v1/audit/verification')).json()).summary.status"
                ) == "intact",
            "the audit log to be verified",
            TimeSpan.FromMinutes(2)
        );

        async Task ExpectTextAsync(string url, string text)
        {
            await page.GotoAsync(url);
            var cell = page.Locator("main td, main li", new PageLocatorOptions { HasText = text }).First;
            await Expect(cell).ToBeVisibleAsync(new LocatorAssertionsToBeVisibleOptions { Timeout = 120_000 });
        }
    }

    private static async Task CheckTeamMemberAsync(EmptyCluster cluster, ConsoleBrowser browser)
    {
        var page = await browser.OpenAsync();
        await page.GotoAsync("/search?q=returns");
        await Expect(page.Locator("#live-status")).ToHaveTextAsync("Live");
        await page.EvaluateAsync("window.isSameDocument = true");

        var files = new Dictionary<string, string?>(StringComparer.Ordinal) { ["returns.yaml"] = NewTopic };
        await cluster.WorkingCopy.CommitAndPushAsync(files, Message, None);

        await Expect(page.Locator("#resources tbody tr")).ToContainTextAsync("ready");
        await Expect(page.Locator("#commits")).ToContainTextAsync(Message);
        Assert.True(await page.EvaluateAsync<bool>("window.isSameDocument === true && window.ran === undefined"));
        cluster.LogStep("the push appeared without a reload");

        foreach (var url in new[] { "/", "/topics", "/users", "/changes", "/audit" })
        {
            await page.GotoAsync(url);
            Assert.DoesNotContain("gitopskafka-events", await page.ContentAsync(), StringComparison.Ordinal);
        }

        await page.GetByRole(AriaRole.Button, new PageGetByRoleOptions { Name = "Sign out" }).ClickAsync();
        await Expect(page.Locator("main h1")).ToHaveTextAsync("Signed out");
        browser.AssertNoProblems();
        Assert.Equal(
            (int)HttpStatusCode.Unauthorized,
            await page.EvaluateAsync<int>("async () => (await fetch('/topics')).status")
        );
    }

    /// <summary>The command cannot resolve the names of Services, so it forwards ports to both Kafka clusters.</summary>
    private static async Task CheckLocalConsoleAsync(EmptyCluster cluster)
    {
        await using var process = ChildProcess.Start(
            "ui",
            "dotnet",
            [
                Checkout.GetProgramPath("cli"),
                "ui",
                "--port=0",
                "--verbose",
                $"--kubeconfig={cluster.Nodes.KubeconfigPath}",
            ],
            Path.Combine(cluster.Home, "ui.log")
        );
        try
        {
            string? FindUrl() =>
                Array.Find(process.ReadLogTail().Split('\n'), line =>
                    line.StartsWith("http://", StringComparison.Ordinal)
                );
            await process.WaitUntilAsync(_ => Task.FromResult(FindUrl() is not null), TimeSpan.FromMinutes(2), None);
            await using var browser = await ConsoleBrowser.StartAsync(new Uri(FindUrl()!));
            var page = await browser.OpenAsync();
            await WaitForAllSourcesAsync(page);
            await page.GotoAsync("/commits");
            await Expect(page.Locator("main")).ToContainTextAsync(Message);

            var unvisited = await browser.VisitEveryViewAsync(page, checksAccessibility: false);

            Assert.Empty(unvisited.Except(ViewsWithoutSubject, StringComparer.Ordinal));
            Assert.True(await process.StopAsync(TimeSpan.FromSeconds(30), None));
            Assert.Equal(0, process.ExitCode);
            cluster.LogStep("gitopskafka ui serves the same platform");
        }
        finally
        {
            cluster.Output.WriteLine(process.ReadLogTail());
        }
    }
}
