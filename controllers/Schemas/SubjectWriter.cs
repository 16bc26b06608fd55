using GitOpsKafka.Platform.Kinds.Karapace.Registries;
using GitOpsKafka.Platform.Kinds.Schemas;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Controllers.Schemas;

/// <summary>Changes the subjects of schema registries. Thread-safe.</summary>
internal sealed class SubjectWriter(IKafkaAdminProvider kafka)
{
    /// <param name="schema">The schema to register, if the effect is a registration.</param>
    /// <returns>False if the effect is not a registry effect, or if nothing could be deleted.</returns>
    public async Task<bool> WriteAsync(
        ResourceKey registry,
        Schema? schema,
        Effect effect,
        CancellationToken cancellationToken
    )
    {
        switch (effect)
        {
            case SchemaEffect.SetCompatibility set:
                await kafka.ForRegistry(registry).SetCompatibilityAsync(set.Subject, set.Level, cancellationToken);
                return true;
            case SchemaEffect.RegisterSchema:
                await kafka.ForRegistry(registry).RegisterAsync(schema!, cancellationToken);
                return true;
            case SchemaEffect.DeleteSubject delete:
                return await kafka.ForRegistry(registry).DeleteAsync(delete.Subject, cancellationToken);
            default:
                return false;
        }
    }
}
