using GitOpsKafka.Clients.Bus;
using GitOpsKafka.Clients.Hosting;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.Options;

namespace GitOpsKafka.Tests.Unit.Clients.Hosting;

public sealed class ProcessSettingsTests
{
    private static readonly SwitchTable Switches = new(
        "gitopskafka-test",
        "tests",
        [
            new Switch("--settings-directory", ProcessSettings.DirectoryKey, ""),
            new Switch("--bootstrap-servers", "Bus:BootstrapServers", ""),
        ]
    );

    /// <summary>
    /// Uses the layout in which the kubelet mounts a Secret: each file is a symlink that points through a symlinked
    /// directory.
    /// </summary>
    [Fact]
    public void Files_of_a_mounted_Secret_become_configuration_keys()
    {
        using var folder = new TemporaryFolder();
        Directory.CreateDirectory(Path.Combine(folder.Path, "..2026_01_01"));
        File.WriteAllText(Path.Combine(folder.Path, "..2026_01_01", "Bus__Kafka__sasl.password"), "hunter2\n");
        Directory.CreateSymbolicLink(Path.Combine(folder.Path, "..data"), "..2026_01_01");
        File.CreateSymbolicLink(
            Path.Combine(folder.Path, "Bus__Kafka__sasl.password"),
            Path.Combine("..data", "Bus__Kafka__sasl.password")
        );

        var bus = LoadConfiguration("--bootstrap-servers", "kafka:9092", "--settings-directory", folder.Path)
            .GetSection("Bus")
            .Get<BusOptions>()!;

        Assert.Equal("kafka:9092", bus.BootstrapServers);
        Assert.Equal("hunter2", Assert.Single(bus.Kafka, setting => setting.Key == "sasl.password").Value);
    }

    [Fact]
    public void Missing_settings_directory_is_reported()
    {
        var failure = Assert.Throws<OptionsValidationException>(() =>
            LoadConfiguration("--settings-directory", "/nowhere/at/all")
        );

        Assert.Contains("/nowhere/at/all", Assert.Single(failure.Failures), StringComparison.Ordinal);
    }

    private static ConfigurationManager LoadConfiguration(params string[] args)
    {
        var configuration = new ConfigurationManager();
        configuration.AddProcessSettings(args, Switches);
        return configuration;
    }
}
