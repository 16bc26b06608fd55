using GitOpsKafka.Core.Kinds.Schemas;
using GitOpsKafka.Tests.Support.Rules;
using static GitOpsKafka.Tests.Support.Rules.RegistrySamples;

namespace GitOpsKafka.Tests.Integration.Schemas;

/// <summary>
/// Tests the worker's registry requests against real Karapace. Run these tests by name: they need a Karapace
/// installation, which no machine has by default.
/// </summary>
[Trait("Category", "Soak")]
public sealed class RealRegistryTests
{
    private const string Subject = "orders-value";

    private static readonly CancellationToken None = CancellationToken.None;

    private static readonly Schema StringSchema = OrderValue.WithSchema("""{"type":"string"}""");

    private static readonly Schema LongSchema = OrderValue.WithSchema("""{"type":"long"}""");

    [SkippableFact]
    public async Task Subject_is_registered_evolved_and_deleted()
    {
        Skip.If(TestDependencies.Current.RegistrySkipReason is not null, TestDependencies.Current.RegistrySkipReason);
        await using var server = await RealRegistry.StartAsync(None);
        var registry = server.Client;
        Assert.Equal(SchemaCompatibility.Backward, (await registry.DescribeAsync([Subject], None)).Compatibility);
        Assert.Equal(SchemaRegistration.None, (await registry.FindAsync(StringSchema, None)).Place);

        await registry.RegisterAsync(StringSchema, None);
        await registry.RegisterAsync(StringSchema, None);
        Assert.Equal(1, (await registry.FindAsync(StringSchema, None)).Place?.Version);

        var rejection = await Assert.ThrowsAsync<ServerApiException>(() => registry.RegisterAsync(LongSchema, None));
        Assert.True(rejection.IsRejection, rejection.Message);
        Assert.Contains("Incompatible schema", rejection.Message, StringComparison.Ordinal);

        await registry.SetCompatibilityAsync(Subject, SchemaCompatibility.None, None);
        await registry.RegisterAsync(LongSchema, None);
        var view = await registry.DescribeAsync([Subject], None);
        Assert.Equal(2, view.Subjects[Subject]);
        Assert.Equal(SchemaCompatibility.None, view.Levels[Subject]);

        Assert.True(await registry.DeleteAsync(Subject, None));
        Assert.Empty((await registry.DescribeAsync([], None)).Subjects);
        Assert.False(await registry.DeleteAsync(Subject, None));
    }

    [SkippableFact]
    public async Task Subject_referenced_by_a_deleted_schema_is_retained()
    {
        Skip.If(TestDependencies.Current.RegistrySkipReason is not null, TestDependencies.Current.RegistrySkipReason);
        await using var server = await RealRegistry.StartAsync(None);
        var registry = server.Client;
        var returns = OrderValue
            .Named("returns-value")
            .WithReference(Subject)
            .WithSchema(
                """{"type":"record","name":"Return","namespace":"com.example","fields":[{"name":"order","type":"Order"}]}"""
            );
        await registry.RegisterAsync(OrderValue, None);
        await registry.RegisterAsync(returns, None);

        Assert.False(
            (await Assert.ThrowsAsync<ServerApiException>(() => registry.DeleteAsync(Subject, None))).IsRejection
        );
        Assert.True(await registry.DeleteAsync("returns-value", None));
        Assert.False(await registry.DeleteAsync(Subject, None));

        Assert.Equal([Subject], (await registry.DescribeAsync([], None)).Subjects.Keys);
    }

    [SkippableFact]
    public async Task Global_compatibility_level_is_set_and_read_back()
    {
        Skip.If(TestDependencies.Current.RegistrySkipReason is not null, TestDependencies.Current.RegistrySkipReason);
        await using var server = await RealRegistry.StartAsync(None);

        await server.Client.SetCompatibilityAsync(null, SchemaCompatibility.FullTransitive, None);

        Assert.Equal(SchemaCompatibility.FullTransitive, (await server.Client.DescribeAsync([], None)).Compatibility);
    }
}
