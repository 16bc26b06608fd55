using GitOpsKafka.Controllers.Runner;
using GitOpsKafka.Controllers.Scheduling;
using Microsoft.Extensions.DependencyInjection;

namespace GitOpsKafka.Controllers.Groups;

/// <summary>Registers the services that reconcile KafkaGroups.</summary>
internal static class GroupModule
{
    public static IServiceCollection AddGroupModule(this IServiceCollection services) =>
        services.AddKindController<GroupController>().AddSingleton<OffsetResetter>().AddLoop<AbandonedResetLoop>();
}
