using GitOpsKafka.Core.Kinds.Topics;

namespace GitOpsKafka.Tests.Unit.Core.Planning;

public sealed class KindRegistrationTests
{
    [Fact]
    public void Kinds_have_unique_names()
    {
        var names = ResourceKinds.All.SelectMany(kind =>
            kind.ShortNames.Union([kind.Singular, kind.Type.Plural], StringComparer.Ordinal)
        );

        Assert.Distinct(names);
    }

    [Fact]
    public void Kinds_follow_the_kinds_that_they_reference()
    {
        var misplaced =
            from kind in ResourceKinds.All
            from referenced in kind.References.SelectMany(reference => reference.Kinds)
            where ResourceKinds.Rank(referenced) >= ResourceKinds.Rank(kind.Name)
            select $"{kind.Name} references {referenced}";

        Assert.Empty(misplaced);
    }

    [Fact]
    public void Kind_cannot_be_added_after_the_first_read()
    {
        Assert.NotNull(ResourceKinds.Find(KafkaTopic.KindName));

        Assert.Throws<InvalidOperationException>(() => ResourceKinds.Register(TopicKind.Instance));
    }
}
