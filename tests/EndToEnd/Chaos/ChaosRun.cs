using GitOpsKafka.Tests.EndToEnd.Chaos.Checks;
using GitOpsKafka.Tests.EndToEnd.Chaos.Faults;
using GitOpsKafka.Tests.EndToEnd.Chaos.Load;
using GitOpsKafka.Tests.EndToEnd.Chaos.Observation;
using GitOpsKafka.Tests.EndToEnd.Chaos.Schedule;

namespace GitOpsKafka.Tests.EndToEnd.Chaos;

/// <summary>
/// Installs GitOpsKafka, runs a schedule under load, and checks the result. The timeline and the evidence are written
/// to <c>artifacts/chaos/seed-N</c>.
/// </summary>
internal sealed class ChaosRun
{
    /// <summary>No fault takes down two replicas, so only a missing or late repair stalls a client this long.</summary>
    private static readonly TimeSpan StallLimit = TimeSpan.FromSeconds(90);

    private readonly EmptyCluster _cluster;
    private readonly ChaosSchedule _schedule;
    private readonly string _folder;
    private readonly Timeline _timeline;
    private readonly ChaosInstallation _installation;
    private readonly Observations _observations = new();
    private readonly ChaosDriver _driver;

    public ChaosRun(EmptyCluster cluster, ChaosSchedule schedule)
    {
        (_cluster, _schedule) = (cluster, schedule);
        _folder = Path.Combine(Checkout.Root, "artifacts", "chaos", $"seed-{schedule.Seed}");
        if (Directory.Exists(_folder))
            Directory.Delete(_folder, recursive: true);
        Directory.CreateDirectory(_folder);
        _timeline = new Timeline(Path.Combine(_folder, "timeline.txt"), cluster.Output);
        _installation = new ChaosInstallation(cluster, _timeline);
        _driver = new ChaosDriver(cluster, _installation, _observations, _timeline);
    }

    public async Task RunAsync()
    {
        _timeline.Add("run", $"replay with: {_schedule.ReplayCommand}");
        foreach (var round in _schedule.Rounds)
        {
            var during = round.CommitDuring?.Subject ?? "no commit";
            _timeline.Add("schedule", $"{round.CommitBefore.Subject}; {round.Fault}; {during}");
        }

        await _cluster.KubectlAsync("create", "namespace", DesiredPlatform.Namespace);
        await using var bucket = await BackupBucket.StartAsync(
            _cluster.Nodes,
            DesiredPlatform.Namespace,
            DesiredPlatform.Cluster
        );
        try
        {
            await _installation.InstallAsync(_schedule.Initial, bucket);
            _cluster.AllowsFailedPods = true;
            var violations = await RunUnderLoadAsync(bucket);
            Assert.True(violations.Count == 0, string.Join('\n', violations));
            _timeline.Add("run", "passed");
        }
        catch (Exception failure)
        {
            _timeline.Add("run", $"failed: {failure}");
            _timeline.Add("run", $"the logs are in {_folder}; replay with: {_schedule.ReplayCommand}");
            await _installation.SaveLogsAsync(_folder);
            throw;
        }
    }

    private async Task<List<string>> RunUnderLoadAsync(BackupBucket bucket)
    {
        var credentials = await _installation.GetCredentialsAsync(DesiredPlatform.User);
        await using var kubernetes = new KubernetesObserver(_cluster, credentials, _observations, _timeline);
        await using var kafka = new KafkaObserver(
            await _installation.GetBootstrapAsync("monitor"),
            await _installation.GetCredentialsAsync(DesiredPlatform.Observer),
            Path.Combine(_folder, "kafka.jsonl"),
            _observations
        );
        var bootstrap = await _installation.GetBootstrapAsync("login");
        await using var group = new GroupLoad(bootstrap, () => kubernetes.Credentials, _timeline);
        await using var load = new TransactionalLoad(bootstrap, () => kubernetes.Credentials, _timeline);
        await Task.WhenAll(kafka.WaitUntilStartedAsync(), load.WaitForNewProducerAsync());

        var violations = await _driver.RunAsync(_schedule);
        var deletions = PodDeletion.ReadAll(_cluster.Nodes.AuditLog);
        violations.AddRange(CheckDeletions(deletions));
        violations.AddRange(kubernetes.FalseStatuses);
        // The other checks need a working platform, and their timeouts would hide the first failure.
        if (_driver.ConvergenceTime is null)
        {
            Summarize(load.Ledger);
            return violations;
        }

        await load.WaitForNewProducerAsync();
        violations.AddRange(await load.StopAndVerifyAsync());
        violations.AddRange(await group.StopAndVerifyAsync(load.Ledger));
        Summarize(load.Ledger);
        if (load.Ledger.LongestStall > StallLimit)
            violations.Add($"the client could not commit for {Timeline.Format(load.Ledger.LongestStall)}");
        violations.AddRange(FindMissedRotations(credentials, kubernetes.Credentials));
        var auditLog = new AuditLogCheck(_cluster, _driver.Faults, Path.Combine(_folder, "audit.jsonl"), _timeline);
        violations.AddRange(await auditLog.FindViolationsAsync(deletions));
        var restored = await load.VerifyAsync(await bucket.RestoreCopyAsync(DesiredPlatform.LoadTopic));
        violations.AddRange(restored.Select(violation => $"the restored backup: {violation}"));
        return violations;
    }

    private IEnumerable<string> CheckDeletions(List<PodDeletion> deletions)
    {
        List<MachineOutage> outages =
        [
            .. from injected in _driver.Faults
            where injected.Fault.Impact is { Node: not null, Pods.Count: > 0 }
            select new MachineOutage(injected.Fault.Impact.Node!, injected.From, injected.Until),
        ];
        var check = new SecondReplicaCheck(_observations, deletions, outages)
        {
            EtcdRestores =
            [
                .. _driver
                    .Faults.Where(injected => injected.Fault.Kind == FaultKind.EtcdRestore)
                    .Select(injected => injected.From),
            ],
            FullDisks =
            [
                .. from injected in _driver.Faults
                where injected.Fault.Kind == FaultKind.FullBrokerDisk
                from pod in injected.Fault.Impact.Pods
                select (pod, injected.Injected, injected.Until),
            ],
        };
        _timeline.Add(
            "result",
            $"GitOpsKafka deleted {deletions.Count} pods; for {check.CountWithoutKafkaSamples()} of them, "
                + "Kafka did not respond to the observer at the time"
        );
        return
        [
            .. check.FindViolations(),
            .. check.FindUndrainedRemovals(IsDuringEtcdRestore),
            .. FindMissingEvidence(deletions.Count, check.CountWithoutKafkaSamples()),
        ];

        bool IsDuringEtcdRestore(DateTimeOffset time) =>
            _driver.Faults.Exists(injected =>
                injected.Fault.Kind == FaultKind.EtcdRestore
                && injected.From - TimeSpan.FromSeconds(5) <= time
                && time <= injected.Injected + TimeSpan.FromSeconds(2)
            );
    }

    /// <summary>The checks of the deletions would also pass if the test had not observed any.</summary>
    private IEnumerable<string> FindMissingEvidence(int deletions, int unobserved)
    {
        if (deletions == 0 && _driver.Commits[^1].Platform.Version != _schedule.Initial.Version)
            yield return "the cluster was upgraded, but the API server's audit log shows no deleted pod";
        // Each fault can keep the observer from reaching Kafka around one deletion.
        if (unobserved > Math.Min(_driver.Faults.Count, deletions / 2))
            yield return $"the observer has no samples of Kafka for {unobserved} of {deletions} deleted pods";
    }

    private IEnumerable<string> FindMissedRotations(ClientCredentials initial, ClientCredentials current)
    {
        var desired = _driver.Commits[^1].Platform;
        if (desired.CaRotation is not null && current.CaBundle == initial.CaBundle)
            yield return "the user's Secret still has only the first CA";
        if (desired.PasswordRotation is not null && current.Password == initial.Password)
            yield return "the user's Secret still has the first password";
    }

    private void Summarize(TransactionLedger ledger)
    {
        _timeline.Add("result", $"faults: {FormatCounts(_driver.Faults.Select(injected => injected.Fault.Kind))}");
        _timeline.Add("result", $"commits: {FormatCounts(_driver.Commits.Select(commit => commit.Kind))}");
        _timeline.Add("result", $"transactions: {ledger}");
        _timeline.Add("result", $"longest client stall: {Timeline.Format(ledger.LongestStall)}");
        if (_driver.Recoveries.Count > 0)
        {
            var (fault, duration) = _driver.Recoveries.MaxBy(recovery => recovery.Duration);
            _timeline.Add("result", $"slowest recovery: {Timeline.Format(duration)} ({fault})");
        }

        if (_driver.ConvergenceTime is { } convergence)
            _timeline.Add("result", $"converged {Timeline.Format(convergence)} after the last recovery");
    }

    private static string FormatCounts<T>(IEnumerable<T> kinds)
        where T : struct, Enum =>
        string.Join(", ", kinds.Order().CountBy(kind => kind).Select(count => $"{count.Key} {count.Value}"));
}
