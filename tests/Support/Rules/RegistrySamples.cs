using GitOpsKafka.Core.Kinds.Karapace;
using GitOpsKafka.Core.Kinds.Karapace.Registries;
using GitOpsKafka.Core.Kinds.Karapace.RestProxies;
using GitOpsKafka.Core.Kinds.Schemas;

namespace GitOpsKafka.Tests.Support.Rules;

/// <summary>
/// Provides a valid SchemaRegistry, Schema and RestProxy, and methods that make small changes to them.
/// </summary>
internal static class RegistrySamples
{
    public const string IdField = """{"name":"id","type":"string"}""";

    public const string TotalField = """{"name":"total","type":"long"}""";

    public static SchemaRegistry Shop { get; } =
        new()
        {
            Kind = SchemaRegistry.KindName,
            Metadata = new ResourceMetadata { Name = "shop", Namespace = "streaming" },
            Spec = new SchemaRegistrySpec
            {
                ClusterRef = new ObjectRef { Name = "prod" },
                Replicas = 2,
            },
        };

    public static Schema OrderValue { get; } =
        new()
        {
            Kind = Schema.KindName,
            Metadata = new ResourceMetadata { Name = "orders-value", Namespace = "streaming" },
            Spec = new SchemaSpec
            {
                SchemaRegistryRef = new RegistryRef { Name = "shop" },
                Schema = Order(IdField),
            },
        };

    public static RestProxy Partners { get; } =
        new()
        {
            Kind = RestProxy.KindName,
            Metadata = new ResourceMetadata { Name = "partners", Namespace = "streaming" },
            Spec = new RestProxySpec { ClusterRef = new ObjectRef { Name = "prod" } },
        };

    public static HttpAuthentication BasicAuthentication { get; } =
        new()
        {
            AllowCleartext = true,
            Users = new SecretValue
            {
                SecretKeyRef = new SecretKeyRef { Name = "users", Key = "users" },
            },
        };

    public static HttpExposure LoadBalancerExposure { get; } = new() { Type = HttpExposureType.LoadBalancer };

    public static ServerTls Tls { get; } = new() { SecretName = "partners-tls" };

    public static string Order(params string[] fields) =>
        $$"""{"type":"record","name":"Order","namespace":"com.example","fields":[{{string.Join(',', fields)}}]}""";

    public static SchemaRegistry With(
        this SchemaRegistry registry,
        Func<SchemaRegistrySpec, SchemaRegistrySpec> change
    ) => registry with { Spec = change(registry.Spec) };

    public static Schema With(this Schema schema, Func<SchemaSpec, SchemaSpec> change) =>
        schema with
        {
            Spec = change(schema.Spec),
        };

    public static RestProxy With(this RestProxy proxy, Func<RestProxySpec, RestProxySpec> change) =>
        proxy with
        {
            Spec = change(proxy.Spec),
        };

    public static SchemaRegistry Named(this SchemaRegistry registry, string name) =>
        registry with
        {
            Metadata = registry.Metadata with { Name = name },
        };

    public static Schema Named(this Schema schema, string name) =>
        schema with
        {
            Metadata = schema.Metadata with { Name = name },
        };

    public static Schema WithSchema(this Schema schema, string text) =>
        schema.With(spec => spec with { Schema = text });

    public static Schema WithCompatibility(this Schema schema, SchemaCompatibility level) =>
        schema.With(spec => spec with { Compatibility = level });

    public static Schema WithReference(this Schema schema, string subject, int? version = 1) =>
        schema.With(spec =>
            spec with
            {
                References =
                [
                    new SchemaReference
                    {
                        Name = "com.example.Address",
                        Subject = subject,
                        Version = version,
                    },
                ],
            }
        );
}
