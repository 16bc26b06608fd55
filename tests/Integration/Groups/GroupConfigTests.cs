using System.Text.RegularExpressions;
using GitOpsKafka.Tests.Integration.Crashes;
using static GitOpsKafka.Tests.Integration.Groups.GroupScenario;

namespace GitOpsKafka.Tests.Integration.Groups;

/// <summary>Configures groups from Git, and checks the result with <c>kafka-configs.sh</c>.</summary>
[Collection(CrashCollection.Name)]
[Trait("Category", "Soak")]
public sealed partial class GroupConfigTests(CrashServers servers, ITestOutputHelper output)
{
    private const string Start = "share.auto.offset.reset";
    private const string Lock = "share.record.lock.duration.ms";
    private const string Foreign = "share.session.timeout.ms=55000";

    [SkippableFact]
    public Task Declared_keys_are_set_restored_and_removed_and_other_keys_stay() =>
        RunAsync(servers, output, "group-config", async scenario =>
        {
            var name = scenario.Name;
            scenario.Environment.CreateWorker().Start();
            await scenario.PushAsync($"config: {{{Start}: earliest, {Lock}: 45000}}");
            await scenario.WaitForAsync("GroupReady");
            Assert.Equal($"{Start}=earliest {Lock}=45000", await ReadConfigAsync(scenario));
            Assert.EndsWith("-0", (await scenario.Tools.ConsumeAsync(name, name, count: 1))[0]);

            await scenario.Tools.ConfigureAsync(name, $"{Lock}=20000,{Foreign}");
            await Eventually.TrueAsync(
                async () => await ReadConfigAsync(scenario) == $"{Start}=earliest {Lock}=45000 {Foreign}",
                "the drift to be reverted"
            );
            var events = await scenario.Environment.AuditLog.ReadEventsAsync();
            var drift = events.Select(envelope => envelope.Data).OfType<PlatformEvent.DriftDetected>();
            Assert.Equal($"kafka.config[{Lock}]", Assert.Single(Assert.Single(drift).Deltas).Path);

            var outOfRange = $"config: {{{Start}: latest, {Lock}: 2000}}";
            var plan = await scenario.PlanAsync(outOfRange);
            Assert.True(plan.Contains($"{Lock} must be", StringComparison.Ordinal), plan);
            await scenario.PushAsync(outOfRange);
            Assert.Contains(Lock, ReadyOf(await scenario.WaitForAsync("RefusedByKafka"))!.Message);

            await scenario.PushAsync($"config: {{{Start}: earliest}}");
            await scenario.WaitForAsync("GroupReady");
            Assert.Equal($"{Start}=earliest {Foreign}", await ReadConfigAsync(scenario));

            await scenario.RemoveAsync();
            Assert.Equal(Foreign, await ReadConfigAsync(scenario));
        });

    private static async Task<string> ReadConfigAsync(GroupScenario scenario) =>
        string.Join(
            ' ',
            Override()
                .Matches(await scenario.Tools.DescribeConfigAsync(scenario.Name))
                .Select(match => match.Groups[1].Value)
                .Order(StringComparer.Ordinal)
        );

    [GeneratedRegex(@"(\S+=\S+) sensitive=false")]
    private static partial Regex Override();
}
