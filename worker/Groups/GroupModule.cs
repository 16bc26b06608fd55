namespace GitOpsKafka.Worker.Groups;

/// <summary>Registers the services that reconcile KafkaGroups.</summary>
internal static class GroupModule
{
    public static IServiceCollection AddGroupModule(this IServiceCollection services) =>
        services.AddKindController<GroupController>().AddSingleton<OffsetResetter>().AddLoop<AbandonedResetLoop>();
}
