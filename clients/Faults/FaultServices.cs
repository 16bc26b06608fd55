using Microsoft.Extensions.Configuration;

namespace GitOpsKafka.Clients.Faults;

/// <summary>
/// Lets tests kill a real process at an exact write. This code is part of the product because only the process knows
/// when it is about to write. A kill from outside would hit the critical moments only by chance.
/// </summary>
public static class FaultServices
{
    /// <summary>
    /// Adds fault injection if <see cref="FaultOptions.KillAt"/> is set. Call it after the Kubernetes client, the Kafka
    /// clients and the event publisher are registered, because it decorates them.
    /// </summary>
    public static IServiceCollection AddFaults(this IServiceCollection services, IConfiguration section)
    {
        if (section[nameof(FaultOptions.KillAt)] is not { } killAt)
            return services;
        services.AddOptionsWithValidateOnStart<FaultOptions, FaultOptionsValidator>().Bind(section);
        services.AddSingleton(_ => new KillSwitch(killAt));
        services.Decorate<IKubernetesApi, KillSwitch>((inner, killSwitch) => new KillingKubernetes(inner, killSwitch));
        services.Decorate<IKafkaAdminProvider, KillSwitch>((inner, killSwitch) => new KillingKafka(inner, killSwitch));
        services.Decorate<IEventPublisher, KillSwitch>((inner, killSwitch) => new KillingPublisher(inner, killSwitch));
        return services;
    }
}
