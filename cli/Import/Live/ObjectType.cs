namespace GitOpsKafka.Cli.Import.Live;

/// <summary>The types of objects that a filter can select. Patterns spell them in lowercase.</summary>
internal enum ObjectType
{
    Topic,
    User,
    Subject,
    Connector,
}
