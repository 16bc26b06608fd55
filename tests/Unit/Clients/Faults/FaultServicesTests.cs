using GitOpsKafka.Clients.Faults;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;

namespace GitOpsKafka.Tests.Unit.Clients.Faults;

public sealed class FaultServicesTests
{
    [Fact]
    public void No_service_is_registered_without_KillAt() =>
        Assert.Empty(new ServiceCollection().AddFaults(CreateConfiguration(null)));

    [Theory]
    [InlineData("apply")]
    [InlineData("apply 0 after")]
    [InlineData("rename 1 after")]
    public void KillAt_that_identifies_no_write_is_rejected(string killAt)
    {
        var services = new ServiceCollection()
            .AddUnusedPorts()
            .AddFaults(CreateConfiguration(killAt))
            .BuildServiceProvider();

        Assert.Throws<OptionsValidationException>(() => services.GetRequiredService<IOptions<FaultOptions>>().Value);
    }

    private static IConfiguration CreateConfiguration(string? killAt) =>
        new ConfigurationBuilder().AddInMemoryCollection([new("KillAt", killAt)]).Build();
}

internal static class UnusedPortServices
{
    /// <summary>Registers ports that throw if the test resolves them.</summary>
    public static IServiceCollection AddUnusedPorts(this IServiceCollection services) =>
        services
            .AddSingleton<IKubernetesApi>(_ => throw new InvalidOperationException())
            .AddSingleton<IKafkaAdminProvider>(_ => throw new InvalidOperationException())
            .AddSingleton<IEventPublisher>(_ => throw new InvalidOperationException());
}
