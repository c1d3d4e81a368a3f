// Reduces japicmp's comparison to the supported API of the release; see CONTRIBUTING.md.
// japicmp's own filters cannot name "the accessors of whatever these methods return".

import java.lang.reflect.Modifier

def released = jApiClasses
    .findAll { it.oldClass.present && Modifier.isPublic(it.oldClass.get().modifiers) }
    .collectEntries { [it.fullyQualifiedName, it.oldClass.get()] }

def isEntryPoint = { String name ->
  name ==~ /org\.etcdbench\.(api|junit)\.[^.]+/ ||
      name ==~ /org\.etcdbench\.core\.(access\.Access|scenario\.Slo)(\$.+)?/
}
def isRecord = { type -> type.classFile2.superclass == 'java.lang.Record' }
def isPublic = { member -> Modifier.isPublic(member.modifiers) }
def isStatic = { member -> Modifier.isStatic(member.modifiers) }
def signatureOf = { member -> member.genericSignature ?: member.signature }
def typesIn = { String signature ->
  signature.findAll(/L(org\/etcdbench\/[^;<]+)/) { all, name -> name.replace('/', '.') }
}

def accessorsOf = { type ->
  def getters = type.declaredMethods.findAll {
    isPublic(it) && !isStatic(it) && it.signature.startsWith('()')
  }
  def components = type.declaredFields.findAll { !isStatic(it) }*.name
  type.isEnum() ? [] : isRecord(type) ? getters.findAll { it.name in components } : getters
}

def entryPoints = released.findAll { name, type -> isEntryPoint(name) }.values()
assert entryPoints, 'the release has no supported types'
def offered = entryPoints
    .collectMany { it.declaredBehaviors.toList() + it.declaredFields.toList() }
    .findAll(isPublic)
def methods = offered.findAll { it instanceof javassist.CtMethod }
def taken = methods.collectMany { typesIn(signatureOf(it).takeBefore(')')) }
def isOnlyReturned = { type -> isRecord(type) && !(type.name in taken) }

def reached = entryPoints*.name as Set
def pending = offered
    .findAll { !(it instanceof javassist.CtConstructor && isOnlyReturned(it.declaringClass)) }
    .collectMany { typesIn(signatureOf(it)) }
while (pending) {
  def type = released[pending.removeLast()]
  if (type && reached.add(type.name)) {
    pending += accessorsOf(type).collectMany { typesIn(signatureOf(it)) }
    // a value of a sealed interface is read through the record that implements it
    pending += released.values().findAll { type.name in it.classFile2.interfaces }*.name
  }
}

def changesOfName = ['CLASS_REMOVED', 'CLASS_NO_LONGER_PUBLIC', 'CLASS_LESS_ACCESSIBLE',
                     'CLASS_TYPE_CHANGED']
jApiClasses.retainAll { it.fullyQualifiedName in reached }
jApiClasses.each { compared ->
  def type = compared.oldClass.get()
  if (isEntryPoint(type.name)) {
    if (isOnlyReturned(type)) {
      compared.constructors.clear()
    }
    // japicmp takes a new annotation element for an abstract method, even if it has a default
    compared.methods.removeAll {
      !it.oldMethod.present && it.newMethod.get().methodInfo2.getAttribute('AnnotationDefault')
    }
  } else {
    def accessors = accessorsOf(type)
    compared.constructors.clear()
    compared.methods.retainAll { it.oldMethod.present && it.oldMethod.get() in accessors }
    compared.fields.retainAll {
      it.oldFieldOptional.present && javassist.Modifier.isEnum(it.oldFieldOptional.get().modifiers)
    }
    compared.interfaces.retainAll { it.fullyQualifiedName in reached }
    compared.compatibilityChanges.retainAll { it.type.name() in changesOfName }
  }
}
return jApiClasses
